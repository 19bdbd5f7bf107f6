//go:build long

package node

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// One process and a majority of the disks are enough. Without that majority nothing is decided. When a disk
// is back the process goes on, and nothing is lost.
func TestSummer(t *testing.T) {
	t.Parallel()
	for _, variant := range []string{"summer", "fall+summer"} {
		t.Run(variant, func(t *testing.T) {
			paths := shareDisks(t, 3)
			c := newCluster(t, 3, variant, func(c *Config) { c.Disks = paths })
			c.open()
			for _, id := range c.ids() {
				c.broadcast(id, fmt.Sprintf("from %v", id))
			}
			c.close(1, 2)
			c.broadcast(3, "alone")
			require.NoError(t, os.Rename(paths[0], paths[0]+".away"))
			c.broadcast(3, "with two disks")
			require.NoError(t, os.Rename(paths[1], paths[1]+".away"))

			sent := make(chan error, 1)
			go func() {
				_, err := c.nodes[3].Broadcast(c.ctx, []byte("at last"))
				sent <- err
			}()
			for attached[*sharedDisks](t, c.nodes[3]).all.Status()[1].Err == nil {
				_, err := c.nodes[3].Status(c.ctx)
				require.NoError(t, err)
			}
			require.Empty(t, sent, "it went on with one disk of three")
			require.NoError(t, os.Rename(paths[0]+".away", paths[0]))
			require.NoError(t, <-sent)

			c.open(1)
			require.Equal(t, c.payloads(3, 6), c.payloads(1, 6))
			require.Equal(t, "at last", c.payloads(1, 6)[5])
		})
	}
}

// The blocks that p3 lacks are dropped. It returns alone, decides nothing, and reports why.
func TestSharedDisksHaveALimit(t *testing.T) {
	t.Parallel()
	paths := shareDisks(t, 1)
	c := newCluster(t, 3, "fall+summer", func(c *Config) {
		c.Disks, c.RetainBytes, c.AbsentBytes, c.Options.Limits.CheckpointBatches = paths, 100, 100, 2
	})
	c.open(1, 2)
	for dropped := false; !dropped; {
		last := c.broadcast(1, "early")[0]
		require.Less(t, int(last.Instance), 1000, "the disk keeps all blocks")
		blocks, err := filepath.Glob(filepath.Join(paths[0], "p[12]", "[0-9]*"))
		require.NoError(t, err)
		dropped = len(blocks) < int(last.Instance)-10
		c.until(2, func(s Status) bool { return s.NextBatch > last.Instance })
	}
	c.close(1, 2)
	c.open(3)
	c.until(3, func(s Status) bool { return s.LeftBehind > 0 && s.Leader == 3 })
	require.EqualValues(t, 1, c.status(3).NextBatch)
	require.ErrorContains(t, c.nodes[3].Ready(c.ctx), "cannot catch up")
}

// p1 runs alone, drops its history, and stays down. The others find all instances on the disks.
func TestSharedDisksKeepWhatOneProcessAloneHas(t *testing.T) {
	t.Parallel()
	paths := shareDisks(t, 1)
	c := newCluster(t, 3, "fall+summer", func(c *Config) {
		if c.Disks = paths; c.Process == 1 {
			c.RetainBytes, c.AbsentBytes, c.Options.Limits.CheckpointBatches = 100, 100, 2
		}
	})
	c.open(1)
	for c.status(1).FirstBatch < 20 {
		c.broadcast(1, "early")
	}
	last := c.broadcast(1, "after the truncation", "last")[1]
	c.close(1)
	c.open(2, 3)
	require.Greater(t, c.broadcast(3, "without p1")[0].Instance, last.Instance)
}
