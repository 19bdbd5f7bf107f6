package costs_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim/costs"
)

func TestByzantineCosts(t *testing.T) {
	for name, expected := range map[string]costs.Path{
		"byzantine": {Steps: 3, Forced: 2}, "byzantine+fall": {Steps: 2, Forced: 1},
		"byzantine=leaderless+fall": {Steps: 2, Forced: 1},
	} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		for _, window := range []uint64{1, 4} {
			config := costs.Config{Variant: v, Processes: v.Usual(3), Window: window, Leader: true}
			c, err := costs.Count(config)
			require.NoError(t, err, "%s, window %d", name, window)
			assert.Equal(t, expected, c.Decision, name)
			assert.Equal(t, expected, c.Elsewhere, name)
		}
	}
}
