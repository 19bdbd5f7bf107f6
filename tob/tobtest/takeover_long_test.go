//go:build long

package tobtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/seasons"
	"paxon/tob"
)

func TestTheLayerPersistenceHasTakeovers(t *testing.T) {
	v := raftWith(t, neverStores)
	a := Assumed(v, 3)
	a.Layers = []string{conformance.Persistence}
	require.ErrorContains(t, Check(func() seasons.Variant { return v }, a), "a rival takes over")
}

// Only the number of runs matters here, so each ends at once by a panic.
func TestAVariantThatDecidesByItselfGetsMoreSeeds(t *testing.T) {
	runs := func(v seasons.Variant, seeds int) (tried int) {
		v.Broadcast = func(seasons.Host, tob.Parts) *tob.TOB { panic("the run ends") }
		a := Assumed(v, 3)
		a.Seeds, a.Layers = seeds, []string{conformance.Seeds}
		a.Tried = func(_ string, more int) { tried += more }
		require.ErrorContains(t, Check(func() seasons.Variant { return v }, a), "the run ends")
		return tried
	}
	require.Equal(t, 3000, runs(raftWith(t, unchanged), 0))
	require.Equal(t, 7, runs(raftWith(t, unchanged), 7))
	require.Equal(t, 200, runs(seasons.Paxos(), 0))
}
