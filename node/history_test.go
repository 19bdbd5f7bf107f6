package node

import (
	"errors"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

// The history from before a restart counts towards the limit of Truncate.
func TestTheLimitOutlastsARestart(t *testing.T) {
	const size = 10_000
	c := newCluster(t, 3, "paxos", func(c *Config) {
		c.AbsentBytes, c.Options.Limits.CheckpointBatches = 24*size, 2
	})
	c.foundAndOpen(1, 2)
	at := c.broadcast(1, slices.Repeat([]string{large("", size)}, 40)...)
	c.close(1, 2)
	c.open(1)
	c.until(1, func(s Status) bool { return s.HeldBytes > 0 })
	require.InDelta(t, 40*size, c.status(1).HeldBytes, size)
	first, err := c.nodes[1].Truncate(c.ctx, math.MaxUint64)
	require.NoError(t, err)
	require.GreaterOrEqual(t, first, at[40-24-24/8].Instance)
	require.LessOrEqual(t, first, at[40-24].Instance)
}

// Winter reports nothing as durable. Its status names the process that is down nevertheless.
func TestTheLimitInWinter(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, "winter", func(c *Config) {
		c.RetainBytes, c.AbsentBytes, c.Options.Limits.CheckpointBatches = 100, 1<<20, 2
	})
	c.open()
	c.close(3)
	c.broadcast(1, large("", 1000))
	c.until(1, func(s Status) bool { return s.HeldFor == 3 })
	c.open(3)
	c.until(1, func(s Status) bool { return s.HeldBytes == 0 })
}

// Three processes drop their history by themselves, and use its files again.
func TestHistoryIsRetained(t *testing.T) {
	t.Parallel()
	const keep = 1 << 20
	c := newCluster(t, 3, "paxos", func(c *Config) {
		c.RetainBytes = keep
		c.Storage.SegmentBytes = 1 << 20
		c.Options.Limits.CheckpointBytes = 1 << 18
	})
	c.open()
	n := c.nodes[1]
	payload := make([]byte, 32<<10)
	first := register.Instance(1)
	for i := 0; first == 1 || i < 200; i++ {
		_, err := n.Broadcast(c.ctx, payload)
		require.NoError(t, err)
		first, _ = n.Bounds()
	}
	_, err := n.Cursor(tob.Position{}).Next()
	var truncated *TruncatedError
	require.ErrorAs(t, err, &truncated)
	// Earlier messages may still become durable now, and more of the history be dropped. The reader then
	// continues where the error says.
	deliveries, err := n.Cursor(tob.Position{Instance: first}).Next()
	for errors.As(err, &truncated) {
		require.Greater(t, truncated.First, first, "it is there, and is called truncated")
		first = truncated.First
		deliveries, err = n.Cursor(tob.Position{Instance: first}).Next()
	}
	require.NoError(t, err)
	require.NotEmpty(t, deliveries)
	segments, err := filepath.Glob(filepath.Join(c.configs[1].Dir, "log", "*"))
	require.NoError(t, err)
	size := int64(0)
	for _, s := range segments {
		info, err := os.Stat(s)
		require.NoError(t, err)
		size += info.Size()
	}
	require.Less(t, size, int64(12*keep), "200 messages of 32 KiB were broadcast, and more")
}
