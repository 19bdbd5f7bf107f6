package bench

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCurveGoesOnWhileTheSystemKeepsUp(t *testing.T) {
	const good = 4 * FirstRate
	for name, end := range map[string]Repetition{
		"too few messages": {Messages: 14_000, Elapsed: 1, P99: 1e-3},
		"too high a p99":   {Messages: 16_000, Elapsed: 1, P99: 21e-3},
	} {
		c := climb{next: FirstRate}
		c.goOn(Repetition{Messages: FirstRate, Elapsed: 1, P99: 1e-3})
		c.goOn(Repetition{Messages: good, Elapsed: 1, P99: 19e-3})
		require.Equal(t, climb{next: 4 * good, good: good, first: 1e-3}, c, name)
		c.goOn(end)
		require.Equal(t, climb{good: good, first: 1e-3}, c, name)
	}
}

func TestMachineCommand(t *testing.T) {
	program := []string{"/opt/my paxon"}
	require.Equal(t, program, Machine{}.command(program))
	require.Equal(t, []string{"ssh", "n1", "'env'", "'PAXON_BENCH_CHILD=1'", "'/opt/my paxon'"},
		Machine{Command: []string{"ssh", "n1"}}.command(program), "a shell there splits the words again")
}

func TestADrawnCurveAllowsForChance(t *testing.T) {
	var r Report
	for _, at := range [][2]float64{{50, 40}, {200, 200}, {800, 300}, {1600, 300}} {
		s := Setting{Processes: 3, Size: 16, Rate: at[0]}
		r.Points = append(r.Points,
			pointOf(s, []Repetition{{PerSecond: at[1], Elapsed: 1}}, sampleLimits(), sampleBandwidths()))
	}
	require.Len(t, r.pictures()["curve"].Lines[0].Points, 3)
}

// ratesOf returns those that a curve tries on a cluster that answers at most so many messages a second.
func ratesOf(t *testing.T, most float64, descends bool) (rates []float64) {
	t.Helper()
	require.NoError(t, climbAll([]Setting{{}}, descends, func(s Setting) ([]Repetition, error) {
		rates = append(rates, s.Rate)
		answered := min(s.Rate, most)
		return []Repetition{{Messages: int64(100 * answered), Elapsed: 100, PerSecond: answered}}, nil
	}))
	return rates
}

func TestACurveOfASlowClusterBeginsAgainLower(t *testing.T) {
	require.Equal(t, []float64{1000, 9, 36, 144, 58, 90}, ratesOf(t, 76, true))
	require.Equal(t, []float64{1000, 1}, ratesOf(t, 0.1, true))
	require.Equal(t, []float64{1000, 4000, 1600, 2500}, ratesOf(t, 2000, true))
	require.Equal(t, []float64{1000}, ratesOf(t, 76, false), "as in the journals of earlier builds")
}
