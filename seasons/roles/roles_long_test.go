//go:build long

package roles_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/history"
	"paxon/internal/tooling/suite"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob/tobtest"
)

func TestConformance(t *testing.T) {
	for _, name := range []string{"roles=c.p.p.a.l", "fall+roles=c.pal.pal.pal+spring"} {
		t.Run(name, func(t *testing.T) {
			v, n := variant(t, name)
			a := tobtest.Assumed(v, n)
			a.Seeds, a.Schedules = 50, 2000
			a.Layers = suite.ShortLayers()
			tobtest.Run(t, func() seasons.Variant { return v }, a)
		})
	}
}

// Random runs take the paths of the season, and their histories are right from outside as well.
func TestRandomRuns(t *testing.T) {
	for _, name := range []string{"roles", "multi+roles=c.p.p.a.a.a.l+spring+votes", "roles=pl.pa.al.a.c"} {
		seen := map[string]int{"RESPONSE(": 0, "ASK(": 0, "releases(": 0, "UPDATE(": 0}
		for seed := range uint64(8) {
			var trace bytes.Buffer
			r := sim.Run(sim.DefaultConfig(variant(t, name)), seed, sim.NewTrace(&trace))
			require.Nil(t, r.Violation, "%s, seed %d", name, seed)
			for text := range seen {
				seen[text] += bytes.Count(trace.Bytes(), []byte(text))
			}
			operations, err := history.FromTrace(&trace)
			require.NoError(t, err)
			result, err := history.Check(operations, 0)
			require.NoError(t, err)
			require.Equal(t, history.OK, result.Verdict, "%s, seed %d: %s", name, seed, result.Reason)
		}
		for text, times := range seen {
			assert.Positive(t, times, "%s in runs of %s", text, name)
		}
	}
}
