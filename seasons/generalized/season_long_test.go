//go:build long

package generalized_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/internal/tooling/suite"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob/tobtest"
)

func TestConformance(t *testing.T) {
	for _, name := range []string{"generalized", "generalized=unique"} {
		t.Run(name, func(t *testing.T) {
			v := variant(t, name)
			a := tobtest.Assumed(v, 3)
			a.Seeds, a.Schedules = sweep.Size(10, 30), sweep.Size(300, 1000)
			a.Layers = suite.ShortLayers()
			tobtest.Run(t, func() seasons.Variant { return v }, a)
		})
	}
}

// TestRandomRuns also demands that the runs reach recoveries, seals and rejected ballots.
func TestRandomRuns(t *testing.T) {
	for name, recovers := range map[string]string{
		"fall+generalized": "learns(E1,2.", "generalized=centered": "+1,", "generalized=unique:seal-8": "+1,",
	} {
		c := sim.DefaultConfig(variant(t, name), 4)
		c.Broadcasts = 100
		var trace strings.Builder
		for seed := range uint64(12) {
			require.Nil(t, sim.Run(c, seed, sim.NewTrace(&trace)).Violation, "%s, seed %d", name, seed)
		}
		for _, text := range []string{recovers, "SEAL(", "NACK("} {
			assert.Positive(t, strings.Count(trace.String(), text), "%s: %s", name, text)
		}
	}
}
