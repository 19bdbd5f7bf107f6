package tables

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench"
)

func byzantineRunner() *runner {
	return &runner{Repeat: 2, Size: 16, Times: Times{Duration: time.Second}}
}

// TestByzantine checks the ratios on clusters with fixed speeds, and that package bench takes each setting.
func TestByzantine(t *testing.T) {
	speeds := map[clusterRow]float64{}
	for i, c := range clusterRows() {
		speeds[c] = []float64{1000, 800, 700, 400, 200}[i]
	}
	result, err := byzantineRunner().byzantine(t.Context(),
		func(_ context.Context, c bench.Config, _ string) (bench.Repetition, error) {
			s := c.Settings[0]
			m := bench.Repetition{P50: 0.002, P99: 0.003, CPU: 7, LeaderChanged: c.Lie != nil}
			m.PerSecond = speeds[clusterRow{s.Variant, s.Processes, s.TLS}] * float64(s.Outstanding)
			m.Gap.Seconds = 1.5 * c.Suspicion.Seconds()
			return m, c.Check()
		})
	require.NoError(t, err)
	rows := map[string][]string{}
	for _, table := range result.Tables {
		for _, row := range table.Rows {
			for _, c := range row.Cells {
				require.Len(t, c.Values, 2)
				rows[row.Name] = append(rows[row.Name], c.String())
			}
		}
	}
	assert.Len(t, rows, 15+6)
	assert.Equal(t, []string{"25600", "2", "3", "7", "40", "50"},
		rows["64 in flight, byzantine+fall, n = 4, TLS"])
	assert.Equal(t, []string{"1.5", "750", "100"}, rows["byzantine, the leader censors"])
}

func TestLieWithoutADeliveryFails(t *testing.T) {
	_, err := byzantineRunner().lies(t.Context(),
		func(context.Context, bench.Config, string) (bench.Repetition, error) {
			return bench.Repetition{Gap: bench.Gap{Seconds: 2.2, Open: true}}, nil
		})
	require.ErrorContains(t, err, "byzantine+fall, the leader equivocates: no delivery in the last 2.2 s")
}
