//go:build hunt

package flawed_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// The runs that show a flaw find nothing in the composition without it.
func TestSoundFamily(t *testing.T) {
	for _, c := range flawed.All() {
		if c.Sound == "" {
			continue
		}
		sound, err := catalog.ByName(c.Sound)
		require.NoError(t, err, c.Name)
		c.Variant = sound
		for seed := uint64(0); c.Narrow != nil && seed < min(c.Seeds, 40); seed++ {
			require.Nil(t, sim.Run(c.Config(), seed, nil).Violation, "%s, seed %d", c.Name, seed)
		}
	}
}
