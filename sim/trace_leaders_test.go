package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
)

// The election of spring decides later than Ω does. A run without faults ends with one leader.
func TestATraceFollowsTheOutputOfTheElection(t *testing.T) {
	v, err := seasons.Compose(fall.Season(), spring.Season())
	require.NoError(t, err)
	c := sim.UsualConfig(v, 3)
	c.Faults, c.Edits = sim.Faults{}, 0
	for seed := uint64(1); seed <= 3; seed++ {
		last := map[process.ID]process.ID{}
		r := sim.Run(c, seed, sim.TraceTo(func(e sim.TraceEvent) {
			switch e.Event {
			case "start":
				last[e.Process] = 0
			case "leader":
				require.NotEqual(t, last[e.Process], e.To, "seed %d: an event without a change", seed)
				last[e.Process] = e.To
			}
		}))
		require.Nil(t, r.Violation)
		require.NotZero(t, last[1], "seed %d", seed)
		require.Equal(t, map[process.ID]process.ID{1: last[1], 2: last[1], 3: last[1]}, last, "seed %d", seed)
	}
}
