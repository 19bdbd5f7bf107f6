package preferred

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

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
	for _, others := range [][]seasons.Season{nil, {fall.Season()}} {
		v, err := seasons.Compose(append(others, Season(3, 1, 2))...)
		require.NoError(t, err)
		require.NoError(t, v.Check(3))
		for seed := range seeds {
			r := sim.Run(sim.DefaultConfig(v, 3), seed, nil)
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
		if found := sim.Run(sim.DefaultConfig(v, 3), seed, nil).Violation; found != nil {
			require.NotEqual(t, sim.NoPanic, found.Property, found.Detail)
			return
		}
	}
	t.Fatal("expected a violation in 300 runs")
}

// part is an Ω that ignores everything.
type part struct{ omega.Part }

func (part) Receive(process.ID, omega.Heartbeat) {}

func TestElection(t *testing.T) {
	var suspected []process.ID
	e := &election{
		Part: part{}, order: []process.ID{3, 1, 2}, self: 2, fit: map[process.ID]bool{},
		suspects: func(p process.ID) bool { return slices.Contains(suspected, p) },
	}
	trusts := func(want process.ID) {
		t.Helper()
		p, ok := e.Trusted()
		require.True(t, ok)
		require.Equal(t, want, p)
	}
	fit := omega.Heartbeat{Fit: true}
	trusts(2)
	e.Receive(1, fit)
	trusts(1)
	e.Receive(3, fit)
	trusts(3)
	e.Receive(1, fit)
	e.Receive(3, omega.Heartbeat{})
	trusts(1)
	e.Receive(3, fit)
	trusts(3)
	suspected = []process.ID{3}
	trusts(1)
	suspected = []process.ID{1, 3}
	trusts(2)
}

func TestRefused(t *testing.T) {
	for _, order := range [][]process.ID{nil, {1, 2}, {1, 2, 2}, {0, 1, 2}, {1, 2, 4}, {1, 2, 3, 4}} {
		v, err := seasons.Compose(Season(order...))
		require.NoError(t, err)
		require.ErrorContains(t, v.Check(3), "expected each process of 3 once", "%v", order)
	}
	_, err := seasons.Compose(Season(1, 2, 3), spring.Season())
	require.ErrorContains(t, err, "preferred assumes that no process crashes and recovers for ever; "+
		"spring assumes")
}
