package node

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/disks"
	"paxon/node/storage"
	"paxon/process"
	"paxon/tob"
)

// shareDisks formats n disks for the processes of newCluster.
func shareDisks(t testing.TB, n int) []string {
	t.Helper()
	dir := t.TempDir()
	var paths []string
	for i := range n {
		paths = append(paths, filepath.Join(dir, fmt.Sprint("disk", i+1)))
	}
	require.NoError(t, disks.Format("test", paths))
	return paths
}

// payloads returns the payloads of the first deliveries of a process.
func (c *cluster) payloads(id process.ID, count int) []string {
	c.t.Helper()
	var all []string
	for d, err := range c.nodes[id].Deliveries(c.ctx, tob.Position{}) {
		require.NoError(c.t, err)
		all = append(all, string(d.Payload))
		if len(all) == count {
			break
		}
	}
	return all
}

func TestDisksThatCannotBeUsed(t *testing.T) {
	paths := shareDisks(t, 2)
	c := newCluster(t, 1, "summer", func(c *Config) { c.Disks = []string{paths[0], paths[0]} })
	_, err := Open(c.configs[1])
	var duplicate *disks.DuplicateError
	require.ErrorAs(t, err, &duplicate)
}

// A process restarts with disks that were formatted later for the same cluster. It is refused, because it
// would decide again what was decided on the first ones.
func TestSharedDisksStay(t *testing.T) {
	paths, others := shareDisks(t, 3), shareDisks(t, 3)
	c := newCluster(t, 1, "summer", func(c *Config) { c.Disks = paths })
	c.open()
	c.broadcast(1, "first")
	c.close()
	c.edit(1, func(c *Config) { c.Disks = others })
	_, err := Open(c.configs[1])
	var agreed *storage.AgreedError
	require.ErrorAs(t, err, &agreed)
	require.ErrorContains(t, err, "belongs to a cluster with the shared disks ")
	c.edit(1, func(c *Config) { c.Disks = paths })
	c.open()
	require.Equal(t, []string{"first"}, c.payloads(1, 1))
}

func TestANewDirectoryIsRefusedOnUsedDisks(t *testing.T) {
	paths, own := shareDisks(t, 3), t.TempDir()
	move := func(disk int, from, to string) {
		require.NoError(t, os.Rename(paths[disk]+from, paths[disk]+to))
	}
	c := newCluster(t, 2, "summer", func(c *Config) { c.Disks = paths })
	c.edit(1, func(c *Config) { c.Dir, c.Storage.FS = own, nil })
	move(0, "", ".away")
	c.open(1)
	c.broadcast(1, "first")
	c.close(1)

	empty := c.configs[1]
	empty.Dir = t.TempDir()
	refused := func(why string) {
		for range 2 {
			_, err := Open(empty)
			require.ErrorContains(t, err, why)
			require.ErrorContains(t, empty.CheckDirectory(), why)
		}
	}
	move(1, "", ".away")
	move(2, "", ".away")
	refused("check that it is mounted")
	move(0, ".away", "")
	refused("at least half of the disks")
	move(2, ".away", "")
	refused("p1 has used the shared disk " + paths[2])

	require.NoError(t, os.Remove(filepath.Join(own, "agreed.json")))
	c.open(1, 2)
	require.Equal(t, []string{"first"}, c.payloads(2, 1))
}

// Two processes begin with different sets of disks. Both report it, and neither leads the other.
func TestProcessesWithOtherDisksAreRefused(t *testing.T) {
	sets := [][]string{shareDisks(t, 3), shareDisks(t, 3)}
	c := newCluster(t, 2, "summer", func(c *Config) { c.Disks = sets[c.Process-1] })
	c.open()
	for _, id := range c.ids() {
		c.until(id, func(s Status) bool {
			return slices.ContainsFunc(s.Peers, func(p Peer) bool {
				return !p.Connected && contains(p.Problem, "uses the shared disks of the set")
			})
		})
	}
}
