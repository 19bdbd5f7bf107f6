//go:build long

package sim_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func TestRunsWithEdits(t *testing.T) {
	for _, v := range editable(t) {
		t.Run(v.Name, func(t *testing.T) {
			t.Parallel()
			var marks sim.EditMarks
			for n := range sweep.Size(10, 25) {
				c := withEdits(v, 1+n%5)
				c.Coverage = true
				r := sim.Run(c, editedSeed(n), nil)
				require.Nil(t, r.Violation, "seed %d of %d processes", editedSeed(n), c.Processes)
				marks.Add(&r.Edits)
			}
			require.Positive(t, marks.Count(sim.EditAcknowledged))
		})
	}
}

// A run with edits goes through its file, and gives the same trace: see TestScheduleIsTheRun.
func TestScheduleHasTheEdits(t *testing.T) {
	for i, v := range editable(t) {
		c, seed := withEdits(v, 3), editedSeed(i)
		recorded, _ := sim.Record(c, seed)
		var file bytes.Buffer
		require.NoError(t, recorded.Write(&file))
		s, err := sim.ReadSchedule(&file)
		require.NoError(t, err)
		require.Equal(t, recorded, s)
		require.NoError(t, s.Check(v))
		run := traceOf(func(trace *sim.Trace) { sim.Run(c, seed, trace) })
		played := traceOf(func(trace *sim.Trace) { require.Nil(t, s.Play(v, trace).Violation) })
		n := min(len(run), len(played))
		require.Equal(t, run[:n], played[:n], "%s, seed %d", v.Name, seed)
		require.Greater(t, n, len(run)*9/10, "%s, seed %d", v.Name, seed)
		require.Nil(t, s.Open(v, nil).Finish().Violation, "a session of %s, seed %d", v.Name, seed)
	}
}

// The shortest schedule keeps the edit that shows the flaw, and a session sees the same violation.
func TestMinimalWithEdits(t *testing.T) {
	flaw, recorded, _ := broken(t, "released-early")
	s, _, err := recorded.Minimal(flaw.Variant, 1000, nil)
	require.NoError(t, err)
	require.Less(t, len(s.Interventions), 14)
	require.Less(t, s.Spares, recorded.Spares)
	require.Equal(t, sim.Free, s.Play(flaw.Variant, nil).Violation.Property)
	require.Equal(t, sim.Free, s.Open(flaw.Variant, nil).Finish().Violation.Property)
}

// editable lists the variants of the catalog and of the family whose members may change.
func editable(t *testing.T) (all []seasons.Variant) {
	t.Helper()
	for _, e := range (*catalog.Catalog)(nil).All() {
		if e.Fixed == "" {
			all = append(all, e.Variant)
		}
	}
	require.NotEmpty(t, all)
	return all
}
