package node

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/storage"
	"paxon/tob"
)

// BenchmarkCatchUp measures a follower that has missed b.N batches of one short message, and then its
// restart. Both depend on the index of the history. Give the number, as by -benchtime 1000000x.
func BenchmarkCatchUp(b *testing.B) {
	c := newCluster(b, 3, "fall+spring", func(c *Config) {
		c.Options.Limits.Batch = 1
		c.Storage = storage.Options{Unforced: true} // Only until the history is written.
	})
	c.ctx = b.Context() // A long history may take longer than any test.
	c.direct()
	c.open()
	c.broadcast(3, "first")
	c.close(3)
	missed := slices.Repeat([][]byte{make([]byte, 16)}, b.N)
	_, err := c.nodes[1].SubmitAll(c.ctx, missed, func(int, int, tob.Outcome) {})
	require.NoError(b, err)
	last := c.broadcast(1, "last")[0]
	require.Greater(b, int(last.Instance), b.N)
	c.close(1, 2)
	for id, config := range c.configs {
		config.Storage.Unforced = false
		c.configs[id] = config
	}
	c.foundAndOpen(1, 2)
	c.broadcast(1, "again")

	for _, unit := range []string{"catch-up-sec", "restart-sec"} {
		begun := time.Now()
		c.open(3)
		for _, err := range c.nodes[3].Deliveries(c.ctx, last) {
			require.NoError(b, err)
			break
		}
		b.ReportMetric(time.Since(begun).Seconds(), unit)
		c.close(3)
	}
	b.ReportMetric(0, "ns/op") // That would include the writing of the history.
}
