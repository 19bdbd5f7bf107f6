package simulated_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/sim/liar"
	"paxon/tob"
)

// led runs a cluster whose first leader lies by itself, as on a real host. It returns the correct processes
// that have convicted it, and whether the broadcast of p2 has ended.
func led(v seasons.Variant, c liar.Config) (convicting []process.ID, delivered bool) {
	config := sim.DefaultConfig(v, v.Usual(3))
	config.Faults = sim.Faults{}
	storm := sim.NewStorm(config, c.Seed, nil)
	w, options := storm.World, storm.Options()
	w.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		offer.Deliver = func(register.Instance, register.Value) {}
		if offer.Net.Self() == 1 {
			return liar.Variant(v, c).Build(offer, options)
		}
		offer.Witness = func(f process.Fact) {
			if c, is := f.(proven.Convicts); is && c.Liar == 1 {
				convicting = append(convicting, offer.Net.Self())
			}
		}
		return v.Build(offer, options)
	}
	w.At(15*time.Millisecond, func() {
		p, _ := w.Host(2).Actor().(*seasons.Process)
		w.Call(2, func() {
			p.TOB().Broadcast([]byte("X"), func(o tob.Outcome) { delivered = o.Status == tob.Delivered })
		})
	})
	storm.Run()
	slices.Sort(convicting)
	return convicting, delivered
}

func TestAllConvictAnEquivocatorThatLeads(t *testing.T) {
	for name, correct := range map[string][]process.ID{
		"byzantine": {2, 3, 4}, "byzantine+fall": {2, 3, 4}, "byzantine=leaderless+fall": {2, 3, 4, 5, 6},
	} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		for seed := range uint64(8) {
			convicting, delivered := led(v, liar.Config{Lies: liar.Equivocator(), Seed: seed})
			assert.Equal(t, correct, convicting, "%s, seed %d", name, seed)
			assert.True(t, delivered, "%s, seed %d", name, seed)
		}
	}
}

func TestWithoutLiesAProcessDrawsFromAll(t *testing.T) {
	v, err := catalog.ByName("byzantine+fall")
	require.NoError(t, err)
	var told []string
	_, delivered := led(v, liar.Config{Told: func(text string) { told = append(told, text[:6]) }})
	slices.Sort(told)
	assert.Greater(t, len(slices.Compact(told)), len(liar.Lies())/2)
	assert.True(t, delivered)
}
