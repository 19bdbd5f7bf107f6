//go:build long

package node_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/process"
	"paxon/tob"
)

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
