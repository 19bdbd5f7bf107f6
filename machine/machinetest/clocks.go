package machinetest

import (
	"math/rand/v2"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// Near is the property that one wrong clock does not move the agreed time far ahead of the others.
const Near = "Near time"

const (
	// wrongBy is the error of a wrong clock.
	wrongBy = 24 * time.Hour
	// nearBy is how far the agreed time may be ahead in a run.
	nearBy = 2 * time.Second
)

// drawClocks makes the replicas compare their clocks. That of one process is wrong from time to time, or
// always. Among liars that would be one fault too many.
func (h *hunt) drawClocks(c *rig.Config, seed uint64, config sim.Config) {
	c.ComparesClocks = true
	if config.Variant.Liars != nil {
		return
	}
	random, right := rand.New(rand.NewPCG(seed, 9)), c.Clock
	wrong := process.ID(1 + random.IntN(config.Processes+1)) // The last one may join.
	period, shift := time.Duration(1+random.IntN(20))*moment, random.IntN(3)
	errs := []time.Duration{
		wrongBy, time.Duration(random.IntN(2)) * wrongBy, time.Duration(random.IntN(3)-1) * wrongBy,
	}
	c.Clock = func(host seasons.Host) time.Time {
		if host.Net.Self() != wrong {
			return right(host)
		}
		return right(host).Add(errs[(int(h.World.Now()/period)+shift)%len(errs)])
	}
	change := c.Change.Parts
	c.Change.Parts = func(r *rig.Replica, p *rig.Parts) {
		stamp := p.Stamp
		p.Stamp = func() time.Time { // Near needs the clocks of two members.
			now := stamp()
			h.unchecked = h.unchecked || now.Sub(h.clock()) > nearBy && r.Part().Clocks().Witnesses < 2
			return now
		}
		if change != nil {
			change(r, p)
		}
	}
}

// demandNear checks the agreed time at all replicas.
func (c *cluster) demandNear() {
	if !c.rig.ComparesClocks || c.unchecked {
		return
	}
	c.Checks(Near)
	for r := range c.up() {
		if by := r.Agreed().Now().Sub(c.clock()); by > nearBy {
			c.Fail(Near, "the agreed time at %v is %v ahead of all clocks but one",
				r.Self(), by.Round(time.Second))
		}
	}
}

// clockScript is a script whose story sets the error of each clock.
type clockScript struct {
	name  string
	story func(c *cluster, off map[process.ID]time.Duration)
}

func clockScripts() []clockScript {
	return []clockScript{
		{"one clock jumps, and is still wrong at a start out of touch", oneWrongClock},
		{"all clocks were ahead, and an operator sets the time back", rewind},
	}
}

func (s clockScript) run(config sim.Config, change rig.Change) sim.Result {
	config.Faults, config.Edits = sim.Faults{}, 0
	var c *cluster
	off := map[process.ID]time.Duration{}
	c = newCluster(config, rig.Config{
		Limits: state.Limits{Sessions: 2, ResultBytes: 8, ReplyBytes: 8}, Change: change, FirstVersion: 1,
		Part: replica.Config{ImageBytes: 512, Silence: moment}, ComparesClocks: true,
		Clock: func(h seasons.Host) time.Time { return c.clock().Add(off[h.Net.Self()]) },
	}, 0, nil)
	return c.play(func() {
		c.cast()
		s.story(c, off)
	})
}

func oneWrongClock(c *cluster, off map[process.ID]time.Duration) {
	off[c.third] = -wrongBy
	c.write(c.third, 1)
	if c.clock().Sub(c.replicas[c.third].Agreed().Now()) > nearBy {
		c.Fail(Near, "a command of %v has the time of its clock, which is behind", c.third)
	}
	off[c.third] = wrongBy
	c.write(c.third, 1)
	// A process that can go on alone cannot tell its isolation from a crash of all others.
	c.World.Isolate(c.third, c.config.Variant.Correct(3) > 1)
	c.World.Crash(c.third)
	c.World.Start(c.third)
	c.pass(moment)
	c.submit(c.third, nil, c.entry(state.Ticket{}))
	c.pass(10 * moment)
	c.World.Isolate(c.third, false)
}

func rewind(c *cluster, off map[process.ID]time.Duration) {
	off[c.leader], off[c.second], off[c.third] = wrongBy, wrongBy, wrongBy
	c.write(c.leader, 1)
	if c.replicas[c.leader].Agreed().Now().Before(c.clock().Add(wrongBy - nearBy)) {
		c.Fail(Progress, "all clocks have jumped, but the agreed time does not follow")
	}
	clear(off)
	c.World.Crash(c.third)
	c.pass(10 * moment)
	if _, ok := c.replicas[c.second].Rewind(); ok {
		c.Fail(rig.Agreed, "%v sets the time back while %v is down, which may have an earlier build",
			c.second, c.third)
	}
	c.World.Start(c.third)
	c.pass(10 * moment)
	e, ok := c.replicas[c.second].Rewind()
	if !ok || c.do(c.second, e).Status != state.Applied {
		c.Fail(Progress, "all replicas are up, but %v does not set the time back", c.second)
	}
	c.write(c.leader, 1)
}
