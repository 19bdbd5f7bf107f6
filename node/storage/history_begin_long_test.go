//go:build long

package storage

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
)

// A crash before any write leaves the old history or the new one, with or without the table. The next round
// goes on from one of these crashes.
func TestBeginCrashAtEveryWrite(t *testing.T) {
	for seed := range uint64(2) {
		d, fs := newDelivering(seed), vfs.NewCrashableMem()
		for round := range uint64(6) {
			c := &crasher[historyClone]{
				rng: rand.New(rand.NewPCG(seed, round)), kept: 1 << 20,
				clone: func(rng *rand.Rand) historyClone {
					forced := d.forced.Load()
					fs := crash(fs, rng)
					return historyClone{fs, forced, d.below.Load(), d.mayHave.Load()}
				},
			}
			crashing := &errorfs.Toggle{Injector: c}
			s := openDelivering(t, errorfs.Wrap(fs, crashing))
			d.check(t, s, d.forced.Load(), d.below.Load(), d.mayHave.Load())
			for range round % 3 * 100 {
				d.step(t, s)
			}
			crashing.On()
			for range 2 {
				d.begin(s)
				for range d.rng.IntN(12) {
					d.step(t, s)
				}
			}
			require.NoError(t, forceHistory(s.History))
			d.forced.Store(d.next)
			flushTable(t, s)
			require.NoError(t, s.Close())
			for i, one := range c.clones {
				fs := copyOf(one.fs)
				if i%3 == 0 {
					require.NoError(t, fs.RemoveAll(testDir+"/"+historyName))
				}
				s := openDelivering(t, fs)
				d.check(t, s, one.forced, one.below, one.mayHave)
				require.NoError(t, s.Close())
			}
			one := c.clones[d.rng.IntN(len(c.clones))]
			fs = one.fs
			s = openDelivering(t, copyOf(fs))
			first, _ := s.History.Bounds()
			require.NoError(t, s.Close())
			d.forced.Store(one.forced)
			d.below.Store(uint64(first))
			d.mayHave.Store(one.mayHave)
		}
	}
}
