package node

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Two processes drop the history that a third one lacks. The third one reports that it cannot catch up, and
// the two go on.
func TestAProcessIsGivenUp(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, "fall+spring", func(c *Config) {
		c.RetainBytes, c.AbsentBytes = 1<<18, 1<<18
		c.Options.Limits.CheckpointBytes = 1 << 16
	})
	c.open()
	c.broadcast(3, "first")
	c.close(3)
	payload := make([]byte, 32<<10)
	for _, id := range c.ids()[:2] {
		for first := c.status(id).FirstBatch; first <= 2; first = c.status(id).FirstBatch {
			_, err := c.nodes[1].Broadcast(c.ctx, payload)
			require.NoError(t, err)
		}
		c.until(id, func(s Status) bool { return s.HeldFor == 3 }) // Heartbeats tell it.
	}
	c.open(3)
	for c.status(3).LeftBehind == 0 {
		select {
		case <-c.ctx.Done():
			t.Fatal("it does not say that it cannot catch up")
		case <-time.After(10 * time.Millisecond):
		}
	}
	require.Greater(t, c.status(3).LeftBehind, c.status(3).NextBatch)
	c.broadcast(2, "last")
}

// A process of Winter keeps its history on disk. It restarts on one whose beginning was dropped.
func TestWinterRestartsOnATruncatedHistory(t *testing.T) {
	c := newCluster(t, 3, "winter", func(c *Config) { c.Options.Limits.CheckpointBatches = 2 })
	c.open()
	n := c.nodes[3]
	for c.status(3).FirstBatch == 1 {
		at := c.broadcast(3, "before")[0]
		n.Post(func() { n.loop.parts.TOB().Drop(at.Instance) })
	}
	last := c.broadcast(3, "last")[0]
	c.close(3)
	c.open(3)
	require.Greater(t, int(c.status(3).FirstBatch), 1)
	require.True(t, last.Less(c.broadcast(3, "after")[0]))
}
