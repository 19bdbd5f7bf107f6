package preferred

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
)

func TestRuns(t *testing.T) { runs(t, 20) }

// runs wants no violation with the first seeds.
func runs(t *testing.T, seeds uint64) {
	t.Helper()
	for _, others := range [][]seasons.Season{nil, {fall.Season(), spring.Season()}} {
		v, err := seasons.Compose(append(others, Season(3, 1, 2))...)
		require.NoError(t, err)
		require.NoError(t, v.Check(3))
		for seed := range seeds {
			r := sim.Run(sim.UsualConfig(v.WithStrictChecks(), 3), seed, nil)
			require.Nil(t, r.Violation, "%s, seed %d", v.Name, seed)
		}
	}
}

// Runs find a violation if the election forgets its time-outs: WL1 needs them.
func TestRunsFindAnElectionThatForgetsTimeouts(t *testing.T) {
	v := apply(seasons.Paxos(), []process.ID{3, 1, 2})
	detector := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		c.Timeout = time.Hour
		return detector(h, net, c, hooks)
	}
	for seed := range uint64(300) {
		if found := sim.Run(sim.UsualConfig(v, 3), seed, nil).Violation; found != nil {
			require.NotEqual(t, sim.NoPanic, found.Property, found.Detail)
			return
		}
	}
	t.Fatal("expected a violation in 300 runs")
}

// Real processes follow the order. The time-out of Ω is not what replaces the leader.
func TestFailover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v, err := seasons.Compose(Season(3, 2, 1), fall.Season(), spring.Season())
		require.NoError(t, err)
		c := nodetest.New(t, nodetest.Config{Composition: &v})
		c.AwaitDelivered(c.Broadcast(1, []byte("before")))
		require.Equal(t, process.ID(3), c.AwaitLeader())

		killed := time.Now() // Virtual time.
		c.Kill(3)
		at := c.Broadcast(1, []byte("after"))
		require.Less(t, time.Since(killed), seasons.DefaultOptions().Omega.Timeout/4)
		require.Equal(t, process.ID(2), c.AwaitLeader())

		c.Start(3)
		c.AwaitDelivered(at)
		require.Equal(t, process.ID(2), c.AwaitLeader(), "restarts count before the order")
	})
}

func TestRefused(t *testing.T) {
	for _, order := range [][]process.ID{nil, {1, 2}, {1, 2, 2}, {0, 1, 2}, {1, 2, 4}, {1, 2, 3, 4}} {
		v, err := seasons.Compose(Season(order...))
		require.NoError(t, err)
		require.ErrorContains(t, v.Check(3), "expected each process of 3 once", "%v", order)
	}
}
