package slots_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/register/registertest"
	"paxon/seasons/internal/seasontest"
	"paxon/seasons/slots"
	"paxon/sim"
)

// Summer meets torn stores here. The search of all states has whole blocks, so package summer has that.
func TestSummerOnMemory(t *testing.T) {
	for _, name := range []string{"summer", "fall+summer"} {
		v := slots.Under(seasontest.Variant(t, name), slots.Config{})
		require.True(t, v.Surveyable())
		a := registertest.Assumptions(v, 3, 3)
		a.Seeds, a.Layers = 200, []string{conformance.Script, conformance.Seeds, conformance.Persistence}
		registertest.Run(t, registertest.Of(v), a)

		c := sim.DefaultConfig(v, 3)
		c.Coverage = true
		var torn uint64
		for seed := range uint64(50) {
			r := sim.Run(c, seed, nil)
			require.Nil(t, r.Violation, "%s, seed %d", name, seed)
			torn += r.Memory.Count(sim.TornRead)
		}
		require.Positive(t, torn)
	}
}
