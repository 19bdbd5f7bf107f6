//go:build long

package sim_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/seasons/byzantine"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func TestARunWithLiarsReplaysFromItsSeedAndFromItsFile(t *testing.T) {
	v := twoSteps(t, byzantine.Changes{})
	acts := map[sim.Act]bool{}
	for seed := range uint64(6) {
		var first, second, played, file bytes.Buffer
		sim.Run(withLiar(v), seed, sim.NewTrace(&first))
		sim.Run(withLiar(v), seed, sim.NewTrace(&second))
		require.True(t, bytes.Equal(first.Bytes(), second.Bytes()), "seed %d", seed)

		recorded, _ := sim.Record(withLiar(v), seed)
		require.NoError(t, recorded.Write(&file))
		read, err := sim.ReadSchedule(&file)
		require.NoError(t, err)
		require.Equal(t, recorded, read)
		require.NoError(t, read.Check(v))
		read.Play(v, sim.NewTrace(&played))
		common := min(first.Len(), played.Len()) // The two look for their end at other events.
		require.Greater(t, common, first.Len()*9/10)
		require.True(t, bytes.Equal(first.Bytes()[:common], played.Bytes()[:common]), "seed %d", seed)
		for _, i := range read.Interventions {
			acts[i.Act] = true
		}
	}
	assert.True(t, acts[sim.ActLie] && acts[sim.ActTwins])
}

func TestLiarsBreakNothingAndMakeAllMarks(t *testing.T) {
	for _, e := range catalog.Family() {
		if e.Liars == nil {
			continue
		}
		c := withLiar(e.Variant)
		c.Coverage = true
		missing := sim.SometimesWithLiars(c, sim.OfBroadcast)
		require.Contains(t, missing, sim.TwinsConvicted)
		for seed := uint64(0); seed < 20 || seed < 500 && len(missing) > 0; seed++ {
			r := sim.Run(c, seed, nil)
			require.Nil(t, r.Violation, "paxon sim --variant %s --liars 1 --seed %d", e.Name, seed)
			missing = r.Lies.Missing(missing)
		}
		assert.Empty(t, missing, e.Name)
	}
}
