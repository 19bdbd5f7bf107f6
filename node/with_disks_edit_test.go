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
	"paxon/tob"
)

// summerCluster has three processes and two spares on three disks, and returns the paths of these.
func summerCluster(t *testing.T) (*nodetest.Cluster, *[]string) {
	t.Helper()
	paths := &[]string{t.TempDir(), t.TempDir(), t.TempDir()}
	require.NoError(t, disks.Format("summer", *paths))
	share := func(_ process.ID, c *node.Config) { c.Cluster, c.Disks = "summer", *paths }
	return nodetest.New(t, nodetest.Config{Spares: 2, Variant: "fall+summer", Configure: share}), paths
}

func TestSummerReplacesAllDisksAndAllProcesses(t *testing.T) {
	t.Parallel()
	c, paths := summerCluster(t)
	acknowledged := map[tob.Position]string{}
	broadcast := func(at process.ID, payload string) tob.Position {
		position := c.Broadcast(at, []byte(payload))
		acknowledged[position] = payload
		return position
	}
	broadcast(1, "first")
	old, fresh := *paths, []string{t.TempDir(), t.TempDir(), t.TempDir()}
	require.NoError(t, os.Rename(old[1], filepath.Join(t.TempDir(), "lost")))
	mustEdit(t, c.Node(2), node.Edit{AddDisks: fresh[:1], RemoveDisks: []int{2}})
	c.Stop(3)
	c.Start(3) // With the old list.
	broadcast(3, "second")
	mustEdit(t, c.Node(3), node.Edit{AddDisks: fresh[1:], RemoveDisks: []int{1, 3}})
	for _, path := range []string{old[0], old[2]} {
		require.NoError(t, os.Rename(path, filepath.Join(t.TempDir(), "free")))
	}
	broadcast(2, "third")

	*paths = fresh
	c.Start(4, 5)
	mustEdit(t, c.Node(1), adding([]process.ID{4, 5}, 1, 2, 3))
	for id := range process.ID(3) {
		require.ErrorIs(t, c.AwaitEnd(id+1), node.ErrRemoved)
	}
	c.PowerFailure(4, 5)
	c.Start(5)
	last := broadcast(5, "alone")
	require.Equal(t, acknowledged, payloadsOf(t, c.Node(5), last))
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
