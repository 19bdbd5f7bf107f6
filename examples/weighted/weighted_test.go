package weighted

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/seasons/winter"
	"paxon/sim"
)

// compose makes a variant with votes, and with other seasons.
func compose(t *testing.T, votes []int, others ...seasons.Season) seasons.Variant {
	t.Helper()
	season, err := Season(votes...)
	require.NoError(t, err)
	v, err := seasons.Compose(append(others, season)...)
	require.NoError(t, err)
	require.NoError(t, v.Check(len(votes)))
	return v
}

// runs wants no violation with the first seeds.
func runs(t *testing.T, seeds uint64) {
	t.Helper()
	for _, v := range []struct {
		votes  []int
		others []seasons.Season
	}{
		{[]int{2, 1, 1, 1}, nil},
		{[]int{2, 1, 1, 1}, []seasons.Season{fall.Season(), spring.Season()}},
		{[]int{2, 2, 1, 1, 1}, []seasons.Season{spring.Season()}},
		{[]int{1, 1, 0}, []seasons.Season{fall.Season()}},
		{[]int{1, 3, 1}, []seasons.Season{spring.Season()}},
	} {
		composed := compose(t, v.votes, v.others...)
		for seed := range seeds {
			r := sim.Run(sim.UsualConfig(composed.WithStrictChecks(), len(v.votes)), seed, nil)
			require.Nil(t, r.Violation, "%s, seed %d", composed.Name, seed)
		}
	}
}

// If two of five votes were enough, p1 alone could decide one value, and p3 and p4 another.
func TestRunsFindTooFewVotes(t *testing.T) {
	votes := []int{2, 1, 1, 1}
	v := compose(t, votes)
	v.Enough = enough(votes, 2)
	for seed := range uint64(300) {
		if r := sim.Run(sim.UsualConfig(v, 4), seed, nil); r.Violation != nil {
			require.NotEqual(t, sim.NoPanic, r.Violation.Property, r.Violation.Detail)
			t.Log(r.Violation)
			return
		}
	}
	t.Fatal("expected a violation in 300 runs")
}

func TestWhoIsEnough(t *testing.T) {
	v := compose(t, []int{2, 1, 1, 1})
	require.Equal(t, "weighted=2.1.1.1", v.Name)
	all := []process.ID{1, 2, 3, 4}
	require.True(t, v.Progresses(all, []process.ID{1, 4}))
	require.True(t, v.Progresses(all, []process.ID{2, 3, 4}))
	require.False(t, v.Progresses(all, []process.ID{3, 4}))
	require.False(t, v.Progresses(all, []process.ID{1}))
	require.Equal(t, 3, v.Correct(4), "whichever they are")
	even := compose(t, []int{1, 1, 1, 1})
	require.False(t, even.Progresses(all, []process.ID{1, 2}), "half is not more than half")
}

// One process may have more than half of the votes. The assumptions then name it.
func TestAssumptions(t *testing.T) {
	season, err := Season(2, 1, 1, 1)
	require.NoError(t, err)
	require.Equal(t, "stable storage that survives crashes, and correct processes with more than half of "+
		"the votes", season.Assumes)
	season, err = Season(1, 4, 2)
	require.NoError(t, err)
	require.ErrorContains(t, &seasons.ContradictionError{First: season}, "more than half of the votes, "+
		"which p2 has alone, so that nothing is decided without it")
	_, err = seasons.Compose(season, winter.Season(winter.Most))
	require.ErrorContains(t, err, "weighted and winter cannot be combined")
}

func TestRefused(t *testing.T) {
	for want, votes := range map[string][]int{
		"votes []: expected 0 to 1000000 for each process, and more than 0 in all": nil,
		"votes [0 0 0]: expected":                 {0, 0, 0},
		"votes [2 -1 1]: expected":                {2, -1, 1},
		"votes [9223372036854775807 1]: expected": {math.MaxInt, 1},
	} {
		_, err := Season(votes...)
		var refused *VotesError
		require.ErrorAs(t, err, &refused)
		require.ErrorContains(t, err, want)
	}
	require.EqualError(t, compose(t, []int{2, 1, 1, 1}).Check(3),
		"votes for 4 processes, and 3 of them: expected a number for each")
}

// Changes to the caller's slice do not change the votes.
func TestVotesStay(t *testing.T) {
	votes := []int{2, 1, 1, 1}
	v := compose(t, votes)
	votes[0] = 0
	require.True(t, v.Progresses([]process.ID{1, 2, 3, 4}, []process.ID{1, 2}))
}
