package model

import (
	"time"

	"paxon/process"
	"paxon/retransmit"
)

// free is the actor of a machine with Config.Free. Its parts run on the links, the clock and the disk of the
// world, and each event has an iteration of its own.
type free struct{ *machine }

// Start and the next two methods implement sim.Actor.
func (f free) Start() { f.parts.Start() }

func (f free) Receive(from process.ID, p retransmit.Packet) { f.parts.Receive(from, p) }

func (f free) Turn() {
	f.parts.Turn()
	f.running = true
	f.tell()
	f.running = false
}

// post runs a call of a load at once, or after the iteration in which the load has got an answer.
func (f free) post(call func()) {
	if f.running {
		f.world.At(0, func() { f.post(call) })
		return
	}
	f.world.Call(f.id, call)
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
