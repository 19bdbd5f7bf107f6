package winter_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/seasons/winter"
	"paxon/sim"
)

func compose(t *testing.T, all ...seasons.Season) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(all...)
	require.NoError(t, err)
	return v
}

func TestFewRuns(t *testing.T) { runs(t, 4) }

func runs(t *testing.T, seeds uint64) {
	t.Helper()
	for n, faulty := range map[int]int{1: 0, 3: winter.Most, 4: 1, 5: 2, 6: 1, 7: 2} {
		for _, others := range [][]seasons.Season{
			{}, {spring.Season()}, {fall.Season()}, {fall.Season(), spring.Season()},
		} {
			v := compose(t, append(others, winter.Season(faulty))...)
			t.Run(fmt.Sprintf("%s of %d", v.Name, n), func(t *testing.T) {
				t.Parallel()
				require.NoError(t, v.Check(n))
				for seed := range seeds {
					require.Nil(t, sim.Run(sim.DefaultConfig(v, n), seed, nil).Violation, "seed %d", seed)
				}
			})
		}
	}
}

// More processes must never crash than are faulty. Other numbers are refused.
func TestCheck(t *testing.T) {
	for _, c := range []struct {
		faulty, processes int
		refused           string
	}{
		{0, 1, ""},
		{1, 3, ""},
		{2, 5, ""},
		{winter.Most, 1, ""},
		{winter.Most, 2, ""},
		{winter.Most, 6, ""},
		{
			2, 4, "winter=2 needs at least 5 processes, got 4: add processes, or use winter=1",
		},
		{
			1, 1, "winter=1 needs at least 3 processes, got 1: add processes, or use winter=0",
		},
		{
			0, 0, "winter needs at least 1 process, got 0",
		},
		{-2, 3, "winter=-2: expected 0 to 1 faulty processes of 3"},
	} {
		err := compose(t, winter.Season(c.faulty), spring.Season()).Check(c.processes)
		if c.refused == "" {
			require.NoError(t, err)
			continue
		}
		var refusal *winter.FaultyError
		require.ErrorAs(t, err, &refusal)
		require.Equal(t, winter.FaultyError{Faulty: c.faulty, Processes: c.processes}, *refusal)
		require.EqualError(t, err, c.refused)
	}
}

// The variant tells its host that it needs no storage, and how many processes may crash: all but n_f + 1.
func TestVariant(t *testing.T) {
	v := compose(t, winter.Season(1), fall.Season())
	require.Equal(t, "fall+winter", v.Name)
	require.True(t, v.Recovers)
	require.Equal(t, seasons.None, v.Storage)
	require.Equal(t, 3, v.Crashes(5))
	require.Equal(t, 4, v.Correct(5))
	require.Equal(t, 2, compose(t, winter.Season(winter.Most)).Crashes(5))
}

func TestNoSummerInWinter(t *testing.T) {
	summer := seasons.Season{
		Name: "summer", Assumes: "disks",
		Apply: func(v seasons.Variant) seasons.Variant { return v },
	}
	_, err := seasons.Compose(winter.Season(1), summer)
	require.EqualError(t, err, "summer and winter cannot be combined: summer assumes disks; winter "+
		"assumes that at most f = 1 processes are faulty, and f + 1 never crash; none needs stable storage")
	_, err = seasons.Compose(winter.Season(winter.Most), summer)
	require.ErrorContains(t, err, "at most f < n/2 processes are faulty, and f + 1 never crash")
}
