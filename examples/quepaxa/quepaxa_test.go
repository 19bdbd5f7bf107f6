package quepaxa

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/tob"
)

func compose(t testing.TB) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(Season())
	require.NoError(t, err)
	return v
}

func TestRuns(t *testing.T) { runs(t, 15) }

// runs wants no violation with the first seeds.
func runs(t *testing.T, seeds uint64) {
	t.Helper()
	for _, processes := range []int{3, 5} {
		for seed := range seeds {
			r := sim.Run(sim.UsualConfig(compose(t).WithStrictChecks(), processes), seed, nil)
			require.Nil(t, r.Violation, "%d processes, seed %d", processes, seed)
		}
	}
}

func TestMessagesAreDrawnLikeWrites(t *testing.T) {
	likes := map[string]string{}
	sim.Run(sim.UsualConfig(compose(t), 3), 0, sim.TraceTo(func(e sim.TraceEvent) {
		label, _, _ := strings.Cut(tell.Label(e.Text), ": ")
		likes[label] = tell.Like(e.Text)
	}))
	require.Equal(t, "WRITE", likes["RECORD s4"])
	require.Equal(t, "ackWRITE", likes["RECORDED s4"])
}

// nobody elects no leader.
type nobody struct{}

func (nobody) Leader() (process.ID, bool) { return 0, false }

// Hedging alone delivers every message, where the regular sequencer delivers none.
func TestRunsNeedNoLeader(t *testing.T) {
	run := func(v seasons.Variant, seed uint64) *sim.Violation {
		regular := v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			parts.Leader = nobody{}
			return regular(h, parts)
		}
		return sim.Run(sim.UsualConfig(v, 3), seed, nil).Violation
	}
	for seed := range uint64(10) {
		require.Nil(t, run(compose(t), seed), "seed %d", seed)
	}
	require.Equal(t, sim.Termination, run(seasons.Paxos(), 0).Property)
}

// The claims decide what composes.
func TestWithEachSeason(t *testing.T) {
	known, err := catalog.New(Season())
	require.NoError(t, err)
	parameters := map[string]string{"quorums": "=2:2", "roles": "=pal.pal.al.c"}
	var accepted []string
	for _, g := range catalog.SeasonGrades() {
		if g.Name == seasons.Paxos().Name || g.Name == seasons.CrashStop().Name {
			continue
		}
		v, err := known.ByName("quepaxa+" + g.Name + parameters[g.Name])
		if _, refused := errors.AsType[*seasons.ContradictionError](err); refused {
			continue
		}
		require.NoError(t, err)
		accepted = append(accepted, g.Name)
		for seed := range uint64(3) {
			require.Nil(t, sim.Run(sim.UsualConfig(v, v.Usual(3)), seed, nil).Violation, v.Name)
		}
	}
	require.Contains(t, accepted, "spring")
	require.NotContains(t, accepted, "fall")
}
