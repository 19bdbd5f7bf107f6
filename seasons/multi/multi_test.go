package multi_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
	"paxon/sim/costs"
)

const (
	first  = "READALL ackREADALL WRITE ackWRITE DECISION" // Prepare, Promise, Accept, Accepted.
	steady = "WRITE ackWRITE DECISION"                    // No PULL: the reference to the ballot is enough.
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "multi", 3) }

func TestOnlyTheFirstRequestPrepares(t *testing.T) {
	b := seasontest.Broadcast(1)
	require.Equal(t, []string{first, steady, steady}, seasontest.Play(t, "multi", 3, 1, 2, b, b, b))
}

func TestANewLeaderReadsOnceWhereFallReadsAWindow(t *testing.T) {
	steps := append([]sim.Intervention{seasontest.Broadcast(1), {Act: sim.ActCrash, Process: 1}},
		slices.Repeat([]sim.Intervention{seasontest.Broadcast(2)}, 20)...)
	for name, want := range map[string]int{"multi": 1, "fall": 16, "paxos": 20} {
		flows := strings.Join(seasontest.Play(t, name, 3, 2, 3, steps...), " ")
		require.Equal(t, want, strings.Count(flows, "ackREAD"), name)
		require.Equal(t, 20, strings.Count(flows, "ackWRITE"), name)
	}
}

func TestAnOpenInstanceIsReadInTheSameRoundTrip(t *testing.T) {
	flows := seasontest.Play(t, "multi", 3, 2, 3,
		seasontest.Broadcast(1),
		sim.Intervention{Act: sim.ActElect, To: 1},
		sim.Intervention{Act: sim.ActCut, Links: []sim.Link{{From: 2, To: 1}, {From: 3, To: 1}}},
		seasontest.Broadcast(1), // All accept, and p1 does not hear of it.
		sim.Intervention{Act: sim.ActCrash, Process: 1}, sim.Intervention{Act: sim.ActElect, To: 2},
		seasontest.Broadcast(2))
	require.Equal(t, []string{"READALL READ ackREADALL ackREAD " + steady, steady}, flows[5:])
}

func TestCosts(t *testing.T) {
	for n := 3; n <= 5; n++ {
		v := seasontest.Variant(t, "multi+quorums=n-1:2")
		c, err := costs.Count(costs.Config{Variant: v, Processes: n, Window: 1})
		require.NoError(t, err)
		require.Equal(t, costs.Path{Steps: 2, Forced: 1}, c.Decision)
		require.Equal(t, costs.Path{Steps: 4, Forced: 1}, c.Delivery)
		require.Equal(t, []float64{float64(3*(n-1) + 1), float64(n)}, []float64{c.Messages, c.Forced})
	}
}

// The acceptors are those of broken/multi-other-acceptors.
func TestOtherAcceptorsAreAskedAgain(t *testing.T) {
	v := seasontest.Variant(t, "multi")
	registers := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		c.Members = func(l register.Instance) []process.ID {
			if l < 4 {
				return []process.ID{3}
			}
			return []process.ID{1, 2}
		}
		return registers(h, net, c)
	}
	v.Faulty = func(int) int { return 0 }
	requireInRuns(t, v, "readall(L1,1.p1.1)", "readall(L4,1.p1.1)", "empty(L5,1.p1.1)")
}

func TestRunsTakeEveryPath(t *testing.T) {
	requireInRuns(t, seasontest.Variant(t, "multi"), "nackREADALL", "empty(", "ackREAD(", "nackWRITE")
}

// requireInRuns checks random runs. Each prefix must begin the text of some event.
func requireInRuns(t *testing.T, v seasons.Variant, prefixes ...string) {
	t.Helper()
	trace := sim.TraceTo(func(e sim.TraceEvent) {
		prefixes = slices.DeleteFunc(prefixes, func(p string) bool { return strings.HasPrefix(e.Text, p) })
	})
	for seed := range uint64(100) {
		require.Nil(t, sim.Run(sim.DefaultConfig(v, 3), seed, trace).Violation, "seed %d", seed)
	}
	require.Empty(t, prefixes)
}
