package flawed

import (
	"paxon/omega"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// ofLines are compositions that take no notice of a full link.
func ofLines() []Composition {
	deaf, pulling := seasons.Paxos(), seasons.Paxos()
	deaf.Omega = func(h seasons.Host, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
		hooks.Built = nil // So Process.Arriving does not reach the detector.
		d := omega.New(net, h.Clock, h.Incarnation, c, hooks)
		return struct {
			omega.Part
			omega.Sourced
		}{d, d}
	}
	pulling.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Pipe = nil
		return seasons.Paxos().Broadcast(h, parts)
	}
	thin := func(name, broken, property string, v seasons.Variant) Composition {
		return Composition{
			Flaw: flaw(name, broken, "", []string{property}), Variant: v, Sound: "paxos", Seeds: 20,
			Narrow: func(c *sim.Config) { c.Links, c.Failover = sim.ThinLinks, sim.NoSeeds },
		}
	}
	counting := thin("counts-instances", "a process leads if it lacks few instances, however long",
		sim.HealthyQuorum, onOmega(countsInstances))
	counting.Seeds = 40
	counting.Narrow = func(c *sim.Config) { c.Links, c.Failover = sim.UnevenLinks, sim.AllSeeds }
	return []Composition{
		counting,
		thin("deaf-to-bytes", "only a whole heartbeat is a sign of life", sim.Throughput, deaf),
		thin("pulls-again", "a PULL is repeated while its UPDATE is on the way", sim.Economy, pulling),
	}
}

func countsInstances(sound makeOmega, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
	hooks.Trails = nil
	return sound(net, c, hooks)
}
