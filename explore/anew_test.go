package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/sim"
)

// Trap 1 needs one round on each side of a restart.
func TestARestartedProposerProposesAgain(t *testing.T) {
	f, err := flawed.ByName("rounds-restart")
	require.NoError(t, err)
	b := small()
	b.Processes = 2
	c := explore.Config{Model: explore.Consensus(f.Variant, b), Reductions: explore.AllReductions()}
	r := search(t, c)
	require.NotNil(t, r.Violation)
	again, err := explore.Replay(c1(c), r.Schedule, nil)
	require.NoError(t, err)
	require.Equal(t, r.Violation, again)
}

func TestEachIncarnationWritesItsOwnValueInRoundOne(t *testing.T) {
	b := explore.Bounds{Processes: 1, Rounds: []int{1}, Instances: 1, Crashes: 1, Recoveries: 1}
	for _, m := range []explore.Model{
		explore.Registers(seasons.Paxos(), b), explore.Consensus(seasons.Paxos(), b),
	} {
		m.Sometimes = []explore.Mark{{Name: "it writes", Seen: func(o sim.Observation, _ bool) bool {
			return o.Kind == sim.InvokeWrite && o.Round.Number == 1 && string(o.Value) == "p1.1/2"
		}}}
		require.Empty(t, search(t, explore.Config{Model: m, Reductions: explore.AllReductions()}).Never)
	}
}

func TestOnlyAnewRepeatsACall(t *testing.T) {
	for _, anew := range []bool{false, true} {
		m := model(func(*explore.Host) explore.Part { return &toy{} })
		m.Calls[0] = []explore.Call{tell("hello")}
		m.Crashes, m.Recoveries, m.Anew = 1, 1, anew
		_, err := explore.Replay(explore.Config{Model: m, Workers: 1}, []string{
			"p1 is asked to tell hello",
			"p1 crashes, 0 of 0 records and 0 of 0 batches survive",
			"p1 starts",
			"what else is possible?",
		}, nil)
		var missing *explore.ScheduleError
		require.ErrorAs(t, err, &missing)
		possible := []string{"p2 receives hello from p1", "p2 receives RESTARTED from p1/2"}
		if anew {
			possible = append(possible, "p1 is asked to tell hello, as incarnation 2")
		}
		require.ElementsMatch(t, possible, missing.Choices)
	}
}

// Release ca14b2e5 has written this schedule. Its restarted proposer goes on with the second call.
func TestAReleasedScheduleWithARestartReplays(t *testing.T) {
	setting.Falls(t, "testdata/released/restart.txt")
}
