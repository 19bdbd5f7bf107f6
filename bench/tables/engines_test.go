package tables

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fixedSpeeds is a store with a speed for each test of redis-benchmark.
type fixedSpeeds struct {
	Store
	speeds map[string]float64
}

func (s fixedSpeeds) Load(_ context.Context, l Load) (Speed, error) {
	return Speed{PerSecond: s.speeds[operation(l)]}, nil
}

// TestEngines checks the ratios. One client cannot be at all members, so that row is left out.
func TestEngines(t *testing.T) {
	r := &runner{Repeat: 2, Clients: []int{1}, Keys: 10, Size: 1}
	both := []*rival{
		{store: fixedSpeeds{speeds: map[string]float64{"set": 100, "get": 200, "mset": 20}}},
		{store: fixedSpeeds{speeds: map[string]float64{"set": 200, "get": 300, "mset": 120}}},
	}
	for _, v := range both {
		v.speeds = map[point]Row{}
	}
	require.NoError(t, r.engineRounds(t.Context(), both))
	rows := map[string][]string{}
	for _, row := range r.compareEngines(both[0], both[1]).Rows {
		for _, c := range row.Cells {
			rows[row.Name] = append(rows[row.Name], c.String())
		}
	}
	assert.Len(t, rows, 4)
	assert.Equal(t, []string{"200", "300", "1.5", ""}, rows["1 client, GET"])
	assert.Equal(t, []string{"20", "120", "6", "6"}, rows["1 client, MSET of 10 keys"])
}
