package sim_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/sim/shrink"
)

// TestRecordingChangesNothing shows that a run that is recorded is the run of its seed.
func TestRecordingChangesNothing(t *testing.T) {
	for _, v := range catalog.Variants() {
		c := sim.DefaultConfig(v.Variant, 3)
		for seed := range uint64(2) {
			_, recorded := sim.Record(c, seed)
			require.Equal(t, sim.Run(c, seed, nil), recorded, "%s, seed %d", v.Name, seed)
		}
	}
}

// broken is a composition that is broken, and the first run in which that shows.
func broken(t *testing.T, name string) (flawed.Composition, sim.Schedule, sim.Result) {
	t.Helper()
	flaw, err := flawed.ByName(name)
	require.NoError(t, err)
	for seed := range flaw.Seeds {
		if flaw.Kills(sim.Run(flaw.Config(), seed, nil)) {
			s, r := sim.Record(flaw.Config(), seed)
			return flaw, s, r
		}
	}
	require.Fail(t, "nothing shows", name)
	return flaw, sim.Schedule{}, sim.Result{}
}

// TestMinimalIsDeterministic shows that a schedule has one minimal schedule.
func TestMinimalIsDeterministic(t *testing.T) {
	flaw, s, _ := broken(t, "winter-nacks")
	var plays int
	first, report, err := s.Minimal(flaw.Variant, 3000, func(p shrink.Progress) bool {
		plays++
		require.Equal(t, plays, p.Plays)
		return true
	})
	require.NoError(t, err)
	require.Equal(t, plays, report.Plays)
	second, again, err := s.Minimal(flaw.Variant, 3000, nil)
	require.NoError(t, err)
	require.Equal(t, first, second)
	require.Equal(t, report, again)
}

// TestMinimalOfSound shows that a schedule without a violation is an error.
func TestMinimalOfSound(t *testing.T) {
	s, _ := sim.Record(sim.DefaultConfig(seasons.Paxos(), 3), 1)
	s.Property = sim.Agreement
	_, _, err := s.Minimal(seasons.Paxos(), 100, nil)
	require.ErrorIs(t, err, shrink.ErrSound)
}

// TestCalm shows that a run without interventions delivers nothing and violates nothing.
func TestCalm(t *testing.T) {
	s, _ := sim.Record(sim.DefaultConfig(seasons.Paxos(), 3), 1)
	s.Interventions = nil
	r := s.Play(seasons.Paxos(), nil)
	require.Nil(t, r.Violation)
	require.Zero(t, r.Delivered)
}

func traceOf(run func(trace *sim.Trace)) string {
	var out bytes.Buffer
	run(sim.NewTrace(&out))
	return out.String()
}
