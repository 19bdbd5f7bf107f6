//go:build long

package flawed_test

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/seasons/winter"
	"paxon/sim"
)

// CI takes every fourth of the flaws that need the most seeds.
func TestFalls(t *testing.T) {
	const manySeeds = 1000
	fall(t, withSeeds(fewSeeds+1, manySeeds-1))
	fall(t, sweep.Sample(withSeeds(manySeeds, math.MaxUint64), 4))
}

// The leaders of winter-rounds-restart do no harm: with distinct rounds, all of its seeds pass.
func TestSoundWinterWithLeadersAtOnce(t *testing.T) {
	c, err := flawed.ByName("winter-rounds-restart")
	require.NoError(t, err)
	config := c.Config()
	config.Variant, err = seasons.Compose(winter.Season(1))
	require.NoError(t, err)
	config.Variant.Leader = c.Variant.Leader
	for seed := range sweep.Size(c.Seeds/5, c.Seeds) {
		require.Nil(t, sim.Run(config, seed, nil).Violation, "seed %d", seed)
	}
}

// TestSoundWinter shows that the runs which are narrower than the default find nothing in what is
// sound.
func TestSoundWinter(t *testing.T) {
	sound, err := seasons.Compose(winter.Season(1))
	require.NoError(t, err)
	narrowed := 0
	for _, c := range flawed.All() {
		if c.Narrow == nil || c.Sound != "" {
			continue
		}
		narrowed++
		require.True(t, strings.HasPrefix(c.Name, "winter-"), c.Name)
		config := c.Config()
		config.Variant = sound
		for seed := range sweep.Size[uint64](30, 150) {
			require.Nil(t, sim.Run(config, seed, nil).Violation, "%s, seed %d", c.Name, seed)
		}
	}
	require.Positive(t, narrowed)
}
