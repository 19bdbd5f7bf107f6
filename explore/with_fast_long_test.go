//go:build long

package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
)

// The leaders of these seasons ask whom Ω suspects. Their searches have suspicions only on request.
func TestFastRoundsWithASuspicion(t *testing.T) {
	for name, rounds := range map[string]uint64{"fast": 0, "generalized": 1} {
		states := func(suspicions int) uint64 {
			m := explore.Broadcast(variant(t, name), explore.BroadcastBounds{
				Processes: 2, Broadcasts: []int{1}, Elections: []int{1}, Rounds: rounds, Instances: 1,
				Suspicions: suspicions,
			})
			r := search(t, explore.Config{Model: m, Reductions: explore.AllReductions()})
			require.Nil(t, r.Violation, name)
			require.Empty(t, r.Cut, name)
			return r.States
		}
		require.Equal(t, states(-1), states(0), name)
		require.Greater(t, states(1), states(0), name)
	}
}
