package tobtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/seasons/mencius"
	"paxon/sim"
)

func hasty(t *testing.T) seasons.Variant {
	t.Helper()
	flaw, err := flawed.ByName("mencius-hasty")
	require.NoError(t, err)
	return flaw.Variant
}

// Each of the two moments of the crash shows a part that acts before its record is durable.
func TestHangingPuts(t *testing.T) {
	sound, err := seasons.Compose(mencius.Season())
	require.NoError(t, err)
	a := Assumed(sound, 3)
	for _, early := range []bool{false, true} {
		var found *conformance.Failure
		h := hanging{process: 1, early: early}
		for found == nil && h.number < mostHanging {
			h.number++
			found, _ = h.run(configure(hasty(t), a), itself)
		}
		require.NotNil(t, found, "early: %v", early)
		require.Equal(t, sim.ConsensusAgreement, found.Property)
		found, reached := h.run(configure(sound, a), itself)
		require.True(t, reached)
		require.Nil(t, found)
	}
}
