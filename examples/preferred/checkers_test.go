package preferred

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/costs"
)

func TestSteadyRunsAreJudgedWhoeverLeads(t *testing.T) {
	for _, order := range [][]process.ID{{2, 1}, {3, 1, 2}, {2, 3, 1}, {5, 4, 3, 2, 1}} {
		c := sim.UsualConfig(apply(seasons.Paxos(), order), len(order))
		c.Links = sim.ThinLinks
		for _, seed := range []uint64{7, 9, 11, 13} {
			s, run := sim.Record(c, seed)
			for _, r := range []sim.Result{run, s.Play(c.Variant, nil)} {
				require.Nil(t, r.Violation, "%v, seed %d", order, seed)
				require.Contains(t, r.Checked, "BW2", "%v, seed %d", order, seed)
			}
		}
	}
}

func TestAnAbsentLeaderMakesNoSteadyRun(t *testing.T) {
	s, _ := sim.Record(sim.UsualConfig(seasons.Paxos(), 3), 13) // p3 is cut off.
	r := s.Play(apply(seasons.Paxos(), []process.ID{3, 1, 2}), nil)
	require.Nil(t, r.Violation)
	require.NotContains(t, r.Checked, "BW2")
}

func TestCostsAreTheSameWhoeverLeads(t *testing.T) {
	for _, leads := range []bool{true, false} {
		c := costs.Config{Variant: seasons.Paxos(), Processes: 3, Window: 1, Leader: leads}
		expected, err := costs.Count(c)
		require.NoError(t, err)
		for _, order := range [][]process.ID{{3, 1, 2}, {2, 3, 1}} {
			c.Variant = apply(seasons.Paxos(), order)
			got, err := costs.Count(c)
			require.NoError(t, err)
			require.Equal(t, expected, got, "%v, the leader broadcasts: %v", order, leads)
		}
	}
}
