//go:build long

package sim_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// TestHunt finds each flaw, with the observations that contradict each other.
func TestHunt(t *testing.T) {
	for _, c := range []struct {
		flaw     string
		level    sim.Level
		property string
	}{
		{"ack-before-force", sim.LevelRegister, sim.WriteCommit},
		{"ack-before-force", sim.LevelConsensus, sim.ConsensusAgreement},
		{"ack-before-force", sim.LevelAll, sim.ConsensusAgreement},
		{"minority", sim.LevelAll, sim.ConsensusAgreement},
		{"read-ignored", sim.LevelConsensus, sim.ConsensusAgreement},
		{"last-decision-missed", sim.LevelAll, sim.Agreement},
	} {
		f, err := flawed.ByName(c.flaw)
		require.NoError(t, err)
		h := sim.Hunt{
			Variant: f.Variant,
			From:    sim.NewSchedule(f.Variant, c.level, 3), Runs: 4000,
		}
		if c.property != sim.ConsensusAgreement {
			h.Property = c.property
		}
		found, ok := h.Find()
		require.True(t, ok, c)
		require.LessOrEqual(t, len(found.Interventions), 9, c)
		s := found.Open(f.Variant, nil)
		require.Equal(t, found.Property, s.Finish().Violation.Property)
		all := s.Properties()
		p := all[slices.IndexFunc(all, func(p sim.Property) bool { return p.Property == c.property })]
		require.Equal(t, sim.Fallen, p.Standing, c)
		require.Equal(t, found.Events, p.Event)
		if c.property != sim.Agreement {
			require.Len(t, p.Witnesses, 2)
			require.NotEqual(t, p.Witnesses[0].Value, p.Witnesses[1].Value)
		}
	}
	v := seasons.Paxos()
	_, ok := sim.Hunt{
		Variant: v, From: sim.NewSchedule(v, sim.LevelAll, 3),
		Runs: 500,
	}.Find()
	require.False(t, ok)
}

// TestRecordedRunOpens shows that a session plays a recorded run as Play does, and that it can be forked.
func TestRecordedRunOpens(t *testing.T) {
	for _, v := range catalog.Variants() {
		for seed := range uint64(4) {
			c := sim.DefaultConfig(v.Variant, 3)
			c.Duration = 80 * time.Millisecond
			schedule, _ := sim.Record(c, seed)
			var played, stepped, forked []sim.TraceEvent
			schedule.Play(v.Variant, traceInto(&played))
			s := schedule.Open(v.Variant, traceInto(&stepped))
			for len(stepped) < len(played) {
				require.True(t, s.Step())
			}
			require.True(t, slices.Equal(played, stepped), "%s, seed %d", v.Name, seed)

			fork := schedule.Open(v.Variant, traceInto(&forked))
			for range s.Events() / 3 {
				fork.Step()
			}
			if seed%2 == 0 {
				fork.Forget()
				require.Less(t, len(fork.Schedule().Interventions), len(schedule.Interventions))
			}
			a := sim.NewAdversary(fork, seed)
			for range 60 {
				a.Move()
			}
			requireReplays(t, v.Variant, fork, forked)
		}
	}
}

func TestFewClicksAreReplayed(t *testing.T) { clicksAreReplayed(t, 2) }
