package bench

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestIntervalOf(t *testing.T) {
	i := IntervalOf([]float64{1.1, 1.2, 1.3, 1.4, 1.5})
	require.Zero(t, i.Level, "five rounds are too few")
	require.Equal(t, "1.30 (1.10 to 1.50)*", Interval{Estimate: 1.3, Low: i.Low, High: i.High}.String())

	i = IntervalOf([]float64{1.1, 1.2, 1.3, 1.4, 1.5, 1.6})
	require.InDelta(t, 1-2./64, i.Level, 1e-12)
	require.InDelta(t, 1.1, i.Low, 1e-12)
	require.InDelta(t, 1.6, i.High, 1e-12)
	require.NotContains(t, i.String(), "*")

	i = IntervalOf([]float64{0.5, 2, 0.5, 2, 0.5, 2, 1})
	require.InDelta(t, 1, i.Estimate, 1e-12)
	require.Contains(t, i.String(), "*", "no difference beyond chance")
}

// TestIntervalHolds as often as it promises, for a distribution with rare large deviations.
func TestIntervalHolds(t *testing.T) {
	const truth, rounds, tries = 1.3, 9, 4000
	random := rand.New(rand.NewPCG(1, 2))
	held, promised := 0, 0.
	for range tries {
		var ratios []float64
		for range rounds {
			deviation := random.NormFloat64() * 0.05
			if random.IntN(10) == 0 {
				deviation *= 20
			}
			ratios = append(ratios, truth*math.Exp(deviation))
		}
		i := IntervalOf(ratios)
		promised = i.Level
		if i.Low <= truth && truth <= i.High {
			held++
		}
	}
	require.GreaterOrEqual(t, promised, level)
	require.InDelta(t, promised, float64(held)/tries, 0.01)
}
