package explore_test

import (
	"flag"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/sim/flawed"
)

var allLives = flag.Bool("lives", false, "also do the long searches of Winter's second life")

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
	v, err := catalog.ByName("winter")
	require.NoError(t, err)
	whole := contested(3, 0, 3)
	whole.Revived, whole.Broadcasts, whole.Elections = false, []int{1}, nil
	searches := map[uint64]explore.LifeBounds{38060: whole, 14335: contested(3, 3, 0)}
	if *allLives {
		searches[670221], searches[2215037] = contested(3, 0, 3), contested(3, 0, 2)
		searches[246726] = contested(4, 0, 0)
	}
	for states, b := range searches {
		r := searchLives(t, v, b)
		require.Nil(t, r.Violation)
		require.Empty(t, r.Never)
		require.Equal(t, states, r.States)
	}
}

func TestAThirdIncarnationMustNotAnswer(t *testing.T) {
	all := flawed.All()
	i := slices.IndexFunc(all, func(c flawed.Composition) bool { return c.Name == "winter-any-life" })
	r := searchLives(t, all[i].Variant, contested(3, 0, 3))
	require.NotNil(t, r.Violation)
	require.Equal(t, sim.ReadWriteCommit, r.Violation.Property)
}
