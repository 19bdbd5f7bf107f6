package seasons_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// hiding is a wrapper of Ω without Sources.
type hiding struct{ omega.Part }

// lonely is a wrapper of Ω whose trust list is p1.
type lonely struct{ omega.Part }

func (lonely) Sources() []process.ID { return processes{1} }

func suspected(h seasons.Host) processes {
	return slices.DeleteFunc(processes{1, 2, 3}, func(p process.ID) bool { return !h.Suspects(p) })
}

// Only p1 and p2 of three processes run.
func TestSuspectsFollowsTheOutermostTrustList(t *testing.T) {
	for name, c := range map[string]struct {
		wrap func(omega.Part) omega.Part
		want processes
	}{
		"plain":  {func(o omega.Part) omega.Part { return o }, processes{3}},
		"hidden": {func(o omega.Part) omega.Part { return hiding{o} }, processes{3}},
		"own":    {func(o omega.Part) omega.Part { return lonely{o} }, processes{2, 3}},
	} {
		hosts, v := map[process.ID]seasons.Host{}, seasons.Paxos()
		v.Omega = func(
			h seasons.Host, net process.Net[omega.Heartbeat], config omega.Config, hooks omega.Hooks,
		) omega.Part {
			hosts[net.Self()] = h
			return c.wrap(seasons.Paxos().Omega(h, net, config, hooks))
		}
		w := sim.NewWorld(3, prompt{})
		w.Build = func(h *sim.Host) sim.Actor {
			offer := h.Offer()
			offer.Deliver = func(register.Instance, register.Value) {}
			return v.Build(offer, seasons.DefaultOptions())
		}
		w.Start(1)
		w.Start(2)
		for w.Now() < time.Second && w.Step() {
		}
		require.Equal(t, c.want, suspected(hosts[1]), name)
	}
}

func TestNeedsSetsSuspectsUnlessTheHostHasIt(t *testing.T) {
	v := seasons.Paxos()
	h := v.Needs(seasons.Host{Incarnation: 1})
	require.Empty(t, suspected(h), "without Ω")
	v.Omega(v.Needs(h), fake.NewNet[omega.Heartbeat](1, 3), h.Options.Omega, omega.Hooks{})
	require.Equal(t, processes{2, 3}, suspected(h), "before the first heartbeat")
	own := v.Needs(seasons.Host{Suspects: func(p process.ID) bool { return p == 2 }})
	require.Equal(t, processes{2}, suspected(own))
}

func TestRandFollowsFromTheIncarnationUnlessTheHostHasOne(t *testing.T) {
	draw := func(p process.ID, i process.Incarnation) uint64 {
		h := seasons.Host{Net: fake.NewNet[retransmit.Packet](p, 3), Incarnation: i}
		return seasons.Paxos().Needs(h).Rand.Uint64()
	}
	require.Equal(t, draw(1, 1), draw(1, 1))
	require.Len(t, map[uint64]bool{draw(1, 1): true, draw(1, 2): true, draw(2, 1): true}, 3)
	own := rand.New(rand.NewPCG(1, 2))
	require.Same(t, own, seasons.Paxos().Needs(seasons.Host{Rand: own}).Rand)
}
