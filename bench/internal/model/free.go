package model

import (
	"time"

	"paxon/process"
	"paxon/retransmit"
	"paxon/sim"
)

// free is the actor of a machine with Config.Free. Its parts run on the links, the clock and the disk of the
// world, and each event has an iteration of its own.
type free struct {
	sim.Actor
	machine *machine
}

// Turn implements sim.Actor.
func (f free) Turn() {
	f.Actor.Turn()
	f.machine.running = true
	f.machine.tell()
	f.machine.running = false
}

// postFreely runs a call of a load at once, or after the iteration in which the load has got an answer.
func (m *machine) postFreely(call func()) {
	if m.running {
		m.world.At(0, func() { m.postFreely(call) })
		return
	}
	m.world.Call(m.id, call)
}

// driver gives the world the times of Config.Free. Other machines have links and a disk of their own.
type driver struct{ *Config }

// Message and the other methods implement sim.Driver.
func (d driver) Message(from, to process.ID, _ retransmit.Packet) []time.Duration {
	return []time.Duration{d.way(from, to)}
}

func (d driver) Disk(process.ID) time.Duration {
	if d.Free {
		return d.Costs.Fsync
	}
	return 0
}

func (driver) Survives(process.ID, int) int { return 0 }
