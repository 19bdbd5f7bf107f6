package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// searchUntilStable lets p1 lead, and p1 and p2 broadcast a message each.
func searchUntilStable(t *testing.T, v seasons.Variant, processes int) explore.Result {
	t.Helper()
	m := explore.Broadcast(v, explore.BroadcastBounds{
		Processes: processes, Broadcasts: []int{1, 1}, Elections: []int{1}, Instances: 1,
	})
	r, err := explore.Run(t.Context(),
		explore.Config{Model: m, Reductions: explore.AllReductions(), Workers: 2})
	require.NoError(t, err)
	return r
}

// A single acceptor never collides, so the search misses its mark.
func TestMarkOfARecovery(t *testing.T) {
	for name, never := range map[string]int{"generalized": 0, "generalized+roles=pal.c": 1} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		r := searchUntilStable(t, v, 2)
		require.Nil(t, r.Violation, name)
		require.Len(t, r.Never, never, name)
	}
}
