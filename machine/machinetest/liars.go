package machinetest

import (
	"math/rand/v2"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// forgeries is how often besideForger runs, each time with other lies.
const forgeries = 3

// besideForger keeps the last process away until it needs an image. Only the replica of p1 lies, so its
// process helps the others to go on.
func besideForger(config sim.Config, change rig.Change, seed uint64) sim.Result {
	config.Faults, config.Liars = sim.Faults{}, 0
	c := newCluster(config, rig.Config{
		Limits: state.Limits{Sessions: 2, ResultBytes: 8, ReplyBytes: 8},
		Change: change, Part: replica.Config{ImageBytes: 512, Silence: moment},
		Lies: func(h seasons.Host) *rand.Rand {
			if h.Net.Self() != 1 {
				return nil
			}
			return rand.New(rand.NewPCG(seed, 0))
		},
	}, 0, nil)
	return c.play(func() {
		c.pass(moment)
		c.inSession(2)
		c.World.Isolate(process.ID(config.Processes), true)
		c.write(2, 12*c.Limits.Window) // The registers hold a few windows of decisions.
		c.truncate(2)
		c.truncate(3)
		c.pass(3 * moment)
	})
}
