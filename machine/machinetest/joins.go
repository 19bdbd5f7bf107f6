package machinetest

import (
	"math/rand/v2"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/process"
	"paxon/seasons"
)

// ageNewcomers makes some newcomers of a run with joins run the first version, whichever is in force.
func ageNewcomers(c *rig.Config, seed uint64, founders int) {
	old, version, first := rand.New(rand.NewPCG(seed, 21)).Uint64(), c.Version, c.FirstVersion
	c.Version = func(host seasons.Host) uint32 {
		if p := host.Net.Self(); int(p) > founders && old>>(2*p%64)&3 == 0 {
			return first
		}
		return version(host)
	}
}

// slowNewcomers makes some newcomers need an image, and take long for each step with it.
func (h *hunt) slowNewcomers() {
	for range h.Random.IntN(3) {
		h.World.At(h.within(h.config.Duration/3), func() {
			for _, p := range h.correct(h.Present()) {
				h.truncate(p)
			}
		})
	}
	slow, delay := h.Random.Uint64(), h.delay
	h.delay = func(p process.ID, w rig.Work) time.Duration {
		slowed := int(p) > h.config.Processes && slow>>p&1 == 1 && !h.Healed()
		if slowed && w == rig.Begin && h.replicas[p].Part().Lacks() {
			return h.within(h.config.Duration / 2)
		}
		return delay(p, w)
	}
}
