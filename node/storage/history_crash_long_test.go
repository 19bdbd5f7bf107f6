//go:build long

package storage

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
)

// A crash before any write leaves the history that was forced, or more of what was appended. So does a
// crash of the process that recovers from it. A truncated batch is never missed.
func TestHistoryCrashAtEveryWrite(t *testing.T) { historyCrashAtEveryWrite(t, 4, filling) }

func historyCrashAtEveryWrite(t *testing.T, seeds uint64, on func(vfs.FS) vfs.FS) {
	t.Helper()
	for seed := range seeds {
		d := newDelivering(seed)
		fs := vfs.NewCrashableMem()
		for round := range uint64(10) {
			c := &crasher[historyClone]{
				rng: rand.New(rand.NewPCG(seed, 2+round)), kept: 6,
				clone: func(rng *rand.Rand) historyClone {
					forced := d.forced.Load() // Before the clone: it may only be too low.
					fs := crash(fs, rng)
					// And these after it: they may only be too high.
					return historyClone{fs, forced, d.below.Load(), d.mayHave.Load()}
				},
			}
			s := openDelivering(t, on(errorfs.Wrap(fs, c)))
			for range 250 {
				d.step(t, s)
			}
			require.NoError(t, s.Close())
			for _, one := range c.clones[1:] {
				s := openDelivering(t, one.fs)
				newDelivering(seed).check(t, s, one.forced, one.below, one.mayHave)
				require.NoError(t, s.Close())
			}
			one := c.clones[0]
			s = openDelivering(t, copyOf(one.fs))
			d.check(t, s, one.forced, one.below, one.mayHave)
			first, next := s.History.Bounds()
			require.NoError(t, s.Close())
			d.below.Store(uint64(first))
			d.forced.Store(min(one.forced, uint64(next)))
			fs = one.fs
		}
		require.Greater(t, d.next, uint64(100))
	}
}
