package consensustest_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/tooling/stage"
	"paxon/register/registertest"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

func hunt(v seasons.Variant, a conformance.Assumptions, seed uint64) stage.Outcome {
	return consensustest.Hunt(consensustest.Of(v), registertest.Of(v), a, seed, false)
}

func TestShortHunt(t *testing.T) { hunts(t, 10) }

// hunts does a small budget of whole random runs; paxon sim does larger ones.
func hunts(t *testing.T, seeds uint64) {
	t.Helper()
	for _, v := range catalog.Variants() {
		for _, n := range []int{1, 2, 3, 4, 5} {
			t.Run(fmt.Sprintf("%s of %d", v.Name, n), func(t *testing.T) {
				t.Parallel()
				a := registertest.Assumptions(v.Variant, n, 3)
				for seed := range seeds {
					o := hunt(v.Variant, a, seed)
					require.Nil(t, o.Violation, "seed %d: %v\n%s", seed, o.Violation, o.Log)
					again := hunt(v.Variant, a, seed)
					require.Equal(t, o, again, "a seed determines the run")
				}
			})
		}
	}
}

func BenchmarkHunt(b *testing.B) {
	for _, v := range catalog.Variants() {
		b.Run(v.Name, func(b *testing.B) {
			a := registertest.Assumptions(v.Variant, 3, 3)
			events, seed := uint64(0), uint64(0)
			b.ReportAllocs()
			for b.Loop() {
				events += hunt(v.Variant, a, seed).Events
				seed++
			}
			seconds := b.Elapsed().Seconds()
			b.ReportMetric(float64(seed)/seconds, "runs/s")
			b.ReportMetric(float64(events)/seconds, "events/s")
		})
	}
}
