//go:build long

package sim_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// TestMinimal shows that a handful of a run's many interventions are left. They violate the same property,
// and none of them can be removed.
func TestMinimal(t *testing.T) {
	mostLeft := map[string]int{
		"minority": 3, "promise-lost": 8, "clients-forgotten": 10, "holes-stay": 4,
		"winter-answers": 4, "summer-one-disk": 5, "fall-minority": 4,
	}
	for _, name := range sweep.Sample(slices.Sorted(maps.Keys(mostLeft)), 3) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			flaw, s, _ := broken(t, name)
			require.Greater(t, len(s.Interventions), 100)
			short, report, err := s.Minimal(flaw.Variant, 3000, nil)
			require.NoError(t, err)
			require.True(t, report.Complete)
			require.LessOrEqual(t, len(short.Interventions), mostLeft[name])

			r := short.Play(flaw.Variant, nil)
			require.NotNil(t, r.Violation)
			require.Equal(t, s.Property, r.Violation.Property)
			require.Equal(t, short.Detail, r.Violation.Detail)
			for n := range short.Interventions {
				without := short
				without.Interventions = slices.Delete(slices.Clone(short.Interventions), n, n+1)
				r := without.Play(flaw.Variant, nil)
				require.False(t, r.Violation != nil && r.Violation.Property == s.Property)
			}
		})
	}
}

// TestScheduleIsTheRun shows that a schedule has the same trace as its run, to the byte. Without a
// violation the end may differ: a run checks only after every few events whether all is delivered, and a
// schedule leaves out events without effect.
func TestScheduleIsTheRun(t *testing.T) {
	for _, v := range catalog.Variants() {
		c := sim.DefaultConfig(v.Variant, 3)
		for seed := range uint64(2) {
			s, _ := sim.Record(c, seed)
			run := traceOf(func(trace *sim.Trace) { sim.Run(c, seed, trace) })
			played := traceOf(func(trace *sim.Trace) { s.Play(v.Variant, trace) })
			n := min(len(run), len(played))
			require.Equal(t, run[:n], played[:n], "%s, seed %d", v.Name, seed)
			require.Greater(t, n, len(run)*9/10, "%s, seed %d", v.Name, seed)
		}
	}
}

// TestScheduleHasTheViolation shows the same for runs that violate a property.
func TestScheduleHasTheViolation(t *testing.T) {
	for _, name := range []string{
		"minority", "holes-stay", "delivered-again", "winter-nacks", "summer-one-disk",
	} {
		flaw, s, recorded := broken(t, name)
		require.Equal(t, recorded.Violation.Property, s.Property)
		require.Equal(t, recorded.Violation, s.Play(flaw.Variant, nil).Violation, name)
	}
}
