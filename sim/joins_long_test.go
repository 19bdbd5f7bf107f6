//go:build long

package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/sim"
)

func TestRunsWithJoinsMakeAllMarks(t *testing.T) {
	t.Parallel()
	c := sim.DefaultConfig(seasons.Paxos(), 3)
	c.Joins, c.Duration, c.Edits, c.Coverage = true, sim.JoinsDuration, sim.DefaultEdits, true
	missing := sim.SometimesInEdits(c, sim.OfBroadcast)
	require.Len(t, missing, 4)
	for seed := uint64(0); seed < 1000 && len(missing) > 0; seed++ {
		r := sim.Run(c, seed, nil)
		require.Nil(t, r.Violation, "seed %d", seed)
		require.Equal(t, r, sim.Run(c, seed, nil), "seed %d gives another run", seed)
		missing = r.Edits.Missing(missing)
	}
	require.Empty(t, missing)
}
