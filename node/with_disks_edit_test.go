package node_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/disks"
	"paxon/node/nodetest"
	"paxon/process"
)

// summerCluster has three processes and two spares on three disks, and returns the paths of these.
func summerCluster(t *testing.T) (*nodetest.Cluster, *[]string) {
	t.Helper()
	paths := &[]string{t.TempDir(), t.TempDir(), t.TempDir()}
	require.NoError(t, disks.Format("summer", *paths))
	share := func(_ process.ID, c *node.Config) { c.Cluster, c.Disks = "summer", *paths }
	return nodetest.New(t, nodetest.Config{Spares: 2, Variant: "fall+summer", Configure: share}), paths
}

func TestEditsOfDisksThatANodeRefuses(t *testing.T) {
	c, paths := summerCluster(t)
	require.NoError(t, os.Rename((*paths)[1], filepath.Join(t.TempDir(), "lost")))
	for failed := false; !failed; {
		c.Broadcast(1, []byte("m"))
		s, err := c.Node(1).Status(t.Context())
		require.NoError(t, err)
		failed = s.Disks[1].Err != nil
	}
	for text, e := range map[string]node.Edit{
		"2 would be left, of which [2] fail": {RemoveDisks: []int{3}},
		"expected an absolute path":          {AddDisks: []string{"d"}},
		"without control characters":         {AddDisks: []string{"/d\x1b[2J"}},
		"no such file or directory":          {AddDisks: (*paths)[1:2]},
		`a disk of cluster "summer" already`: {AddDisks: (*paths)[:1]},
	} {
		_, err := c.Node(1).Edit(t.Context(), e)
		require.ErrorContains(t, err, text)
		require.ErrorAs(t, err, new(*node.ConfigError))
	}
	plain := nodetest.New(t, nodetest.Config{})
	for _, e := range []node.Edit{{AddDisks: []string{t.TempDir()}}, {RemoveDisks: []int{1}}} {
		_, err := plain.Node(1).Edit(t.Context(), e)
		require.ErrorContains(t, err, "a variant with summer")
	}
}
