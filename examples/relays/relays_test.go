package relays_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/relays"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
	"paxon/sim/costs"
)

// compose makes a variant of the season and others.
func compose(t *testing.T, others ...seasons.Season) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(append(others, relays.Season())...)
	require.NoError(t, err)
	return v
}

func TestRuns(t *testing.T) { runs(t, 10) }

// runs wants no violation with the first seeds, with one group and with two.
func runs(t *testing.T, seeds uint64) {
	t.Helper()
	for _, v := range []seasons.Variant{compose(t), compose(t, fall.Season(), spring.Season())} {
		for _, processes := range []int{3, 5} {
			for seed := range seeds {
				r := sim.Run(sim.UsualConfig(v.WithStrictChecks(), processes), seed, nil)
				require.Nil(t, r.Violation, "%s, %d processes, seed %d", v.Name, processes, seed)
			}
		}
	}
}

// Nine followers form three groups. Without relays, the leader would send 9 copies in 18 messages, and get 9.
func TestTheLeaderTalksOnlyToRelays(t *testing.T) {
	loads, err := costs.Loads(compose(t, fall.Season(), spring.Season()), 10)
	require.NoError(t, err)
	require.InDelta(t, 3, loads[0].Copies, 0)
	require.InDelta(t, 6, loads[0].Sent, 0)
	require.InDelta(t, 3, loads[0].Received, 0)
	for _, l := range loads[1:] {
		require.InDelta(t, 1, l.CopiesReceived, 0)
		require.InDelta(t, 2./3, l.Copies, .1, "each is the relay for two others in every third instance")
	}
}
