//go:build long

package seasons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/seasons"
	"paxon/sim"
)

// Parts with messages of their own do not disturb the broadcast, under any faults.
func TestPartsOfTheSeasonsOwnInRuns(t *testing.T) {
	v, err := seasons.Compose(voting(), gossiping())
	require.NoError(t, err)
	for seed := range sweep.Size[uint64](40, 200) {
		require.Nil(t, sim.Run(sim.DefaultConfig(v, 3), seed, nil).Violation, "seed %d", seed)
	}
}
