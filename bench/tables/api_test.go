package tables

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench"
)

// TestAPI checks the ratios on systems with fixed speeds, and that package bench takes each setting.
func TestAPI(t *testing.T) {
	speeds := map[string]float64{"": 1000, streamRoute.Name(): 500, broadcastRoute.Name(): 100}
	result, err := byzantineRunner().api(t.Context(),
		func(_ context.Context, c bench.Config, _ string) (bench.Repetition, error) {
			s := c.Settings[0]
			return bench.Repetition{PerSecond: speeds[s.System] * float64(s.Outstanding)}, c.Check()
		})
	require.NoError(t, err)
	shares := map[string]string{}
	for _, row := range result.Tables[0].Rows {
		shares[row.Name] = row.Cells[len(row.Cells)-1].String()
	}
	assert.Len(t, shares, len(apiRows()))
	assert.Equal(t, "100", shares["64 in flight, node.SubmitAll"])
	assert.Equal(t, "10", shares["64 in flight, POST /v1/broadcast"])
	assert.Equal(t, "50", shares["8192 in flight, POST /v1/stream"])
}

func TestEachRowOfAPIWarmsUpForTheFirstWindow(t *testing.T) {
	r := byzantineRunner()
	r.Times.WarmUp, r.ExtendWarmUp = time.Second, true
	_, err := r.api(t.Context(), func(_ context.Context, c bench.Config, _ string) (bench.Repetition, error) {
		if c.Settings[0].System != "" {
			assert.Equal(t, 3*time.Second, c.WarmUp)
			return bench.Repetition{PerSecond: 1}, nil
		}
		assert.True(t, c.ExtendWarmUp)
		assert.Equal(t, time.Second, c.WarmUp)
		return bench.Repetition{PerSecond: 1, ExtraWarmUp: 2}, nil
	})
	require.NoError(t, err)
}
