package firstround_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/internal/seasontest"
	"paxon/sim"
	"paxon/sim/costs"
)

const atOnce = "WRITE ackWRITE DECISION"

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "first-round+multi", 3) }

func TestTheFirstLeaderNeverReads(t *testing.T) {
	const instances = 20 // More than the window, after which Fall takes over.
	steps := slices.Repeat([]sim.Intervention{seasontest.Broadcast(1)}, instances)
	for _, name := range []string{"first-round", "fall+first-round", "first-round+multi"} {
		flows := seasontest.Play(t, name, 3, 1, 2, steps...)
		require.Equal(t, slices.Repeat([]string{atOnce}, instances), flows, name)
	}
}

func TestTheRoundBelongsToTheFirstProposer(t *testing.T) {
	flows := seasontest.Play(t, "first-round+roles=c.pal.pal.pal", 4, 2, 3, seasontest.Broadcast(1))
	require.Equal(t, []string{atOnce}, flows)
}

func TestACrashEndsTheRound(t *testing.T) {
	flows := seasontest.Play(t, "first-round", 3, 1, 2,
		sim.Intervention{Act: sim.ActCrash, Process: 1}, sim.Intervention{Act: sim.ActStart, Process: 1},
		sim.Intervention{Act: sim.ActElect, To: 1}, seasontest.Broadcast(1))
	require.Equal(t, "READ ackREAD "+atOnce, flows[3])
}

func TestAnAbortEndsTheRound(t *testing.T) {
	flows := seasontest.Play(t, "first-round+multi", 3, 1, 3,
		sim.Intervention{Act: sim.ActElect, To: 2}, seasontest.Broadcast(2),
		sim.Intervention{Act: sim.ActElect, To: 1}, seasontest.Broadcast(1), seasontest.Broadcast(1))
	require.Contains(t, flows[3], "nackWRITE")
	require.Equal(t, atOnce, flows[4])
}

func TestCosts(t *testing.T) {
	v := seasontest.Variant(t, "first-round")
	c, err := costs.Count(costs.Config{Variant: v, Processes: 3, Window: 1})
	require.NoError(t, err)
	require.Equal(t, costs.Path{Steps: 4, Forced: 1}, c.Delivery)
	require.Equal(t, []float64{7, 3}, []float64{c.Messages, c.Forced})
}
