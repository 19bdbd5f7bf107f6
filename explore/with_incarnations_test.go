package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// contested has two proposers in the first instance that a revived process counts for.
func contested(processes int, unaware, fragile process.ID) explore.LifeBounds {
	b := explore.LifeBounds{Revived: true, Unaware: unaware, Fragile: fragile}
	b.Processes, b.Broadcasts, b.Elections, b.Rounds, b.Instances = processes, []int{1, 1}, []int{0, 1}, 1, 2
	if fragile != 0 {
		b.Crashes, b.Recoveries = 1, 1
	}
	return b
}

func searchLives(t *testing.T, v seasons.Variant, b explore.LifeBounds) explore.Result {
	t.Helper()
	r, err := explore.Run(t.Context(), explore.Config{
		Model: explore.Lives(v, b), Workers: 2,
		Reductions: explore.Reductions{Self: true, Dead: true, Storage: true},
	})
	require.NoError(t, err)
	return r
}

func TestSecondLife(t *testing.T) {
	whole := contested(3, 0, 3)
	whole.Revived, whole.Broadcasts, whole.Elections = false, []int{1}, nil
	livesHold(t, map[uint64]explore.LifeBounds{38060: whole, 14335: contested(3, 3, 0)})
}

// livesHold searches Winter within some bounds. The key of each is its number of states.
func livesHold(t *testing.T, searches map[uint64]explore.LifeBounds) {
	t.Helper()
	v, err := catalog.ByName("winter")
	require.NoError(t, err)
	for states, b := range searches {
		r := searchLives(t, v, b)
		require.Nil(t, r.Violation)
		require.Empty(t, r.Never)
		require.Equal(t, states, r.States)
	}
}
