package node

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/storage"
	"paxon/tob"
)

// BenchmarkDigests measures the throughput with digests over that without, for messages of 128 bytes at three
// processes in one program. An iteration is a pair of turns on one cluster, so that drift cancels out. The
// metric "ratio" is the median of the pairs.
func BenchmarkDigests(b *testing.B) {
	for _, fsync := range []bool{true, false} {
		for _, outstanding := range []int{1, 64, 8192} {
			b.Run(fmt.Sprintf("fsync=%v/C=%d", fsync, outstanding), func(b *testing.B) {
				c := newCluster(b, 3, "fall+spring", func(c *Config) {
					c.Storage, c.RetainBytes = storage.Options{Unforced: !fsync}, 64<<20
				})
				c.direct()
				c.open()
				c.broadcast(1, "first")
				payloads := slices.Repeat([][]byte{make([]byte, 128)}, outstanding)
				var ratios []float64
				for off := false; b.Loop(); off = !off {
					rates := map[bool]float64{}
					rates[off] = c.rate(payloads, off)
					rates[!off] = c.rate(payloads, !off)
					ratios = append(ratios, rates[false]/rates[true])
				}
				slices.Sort(ratios)
				b.ReportMetric(ratios[len(ratios)/2], "ratio")
			})
		}
	}
}

// rate returns the messages a second in one turn of BenchmarkDigests.
func (c *cluster) rate(payloads [][]byte, off bool) float64 {
	const turn = 50 * time.Millisecond
	for _, n := range c.nodes {
		n.Post(func() { n.loop.order.Off = off })
	}
	begun, sent := time.Now(), 0
	for ; time.Since(begun) < turn; sent += len(payloads) {
		var all sync.WaitGroup
		all.Add(len(payloads))
		_, err := c.nodes[1].SubmitAll(c.ctx, payloads, func(_, count int, _ tob.Outcome) { all.Add(-count) })
		require.NoError(c.t, err)
		all.Wait()
	}
	return float64(sent) / time.Since(begun).Seconds()
}
