package flawed

import (
	"fmt"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
	"paxon/tob/frame"
)

// Quota is the property that a process keeps at most Limits.Clients clients of one key, and that these
// displace no client of another key.
const Quota = "BQ Quota"

// manyClients has one key broadcast under twice as many names as it may have. The client of another key
// broadcasts before and after that.
func manyClients(v seasons.Variant) *sim.Violation {
	const processes, allowed = 4, 3
	const greedy, modest = process.FirstClientKey, process.FirstClientKey + 1
	o := seasons.DefaultOptions()
	o.Limits.Clients = allowed
	world := sim.NewWorld(processes, calm{})
	var first *tob.TOB
	world.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		offer.Deliver = func(register.Instance, register.Value) {}
		p := v.Build(offer, o)
		if first == nil {
			first = p.TOB()
		}
		return p
	}
	for _, p := range world.All() {
		world.Start(p)
	}
	delivers := func(c tob.Client, sequence uint64) bool {
		m, outcome := tob.Broadcast{Client: c, Sequence: sequence, Payload: []byte("m")}, tob.Outcome{}
		signature := sim.Signer(c.Process, processes).Sign(frame.Statement(m))
		world.Call(
			1,
			func() { outcome = first.BroadcastSigned(m, signature, func(o tob.Outcome) { outcome = o }) },
		)
		world.Until(world.Now() + 20*sim.Calm)
		return outcome.Status == tob.Delivered
	}
	begin := func(key process.ID) tob.Client {
		c := tob.Client{Process: key, Incarnation: 1, Born: first.Next()}
		if !delivers(c, 1) {
			panic(fmt.Sprintf("flawed: the first message of %v is not delivered in a calm run", c))
		}
		return c
	}
	other, kept := begin(modest), 0
	var names []tob.Client
	for range 2 * allowed {
		names = append(names, begin(greedy))
	}
	if !delivers(other, 2) {
		return &sim.Violation{
			Property: Quota,
			Detail:   fmt.Sprintf("the clients of %v displace %v", greedy, other),
		}
	}
	for _, c := range names {
		if delivers(c, 2) {
			kept++
		}
	}
	if kept > allowed {
		return &sim.Violation{
			Property: Quota,
			Detail:   fmt.Sprintf("p1 keeps %d clients of one key: expected at most %d", kept, allowed),
		}
	}
	return nil
}

// calm is a driver without faults.
type calm struct{}

func (calm) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{sim.Calm}
}
func (calm) Disk(process.ID) time.Duration { return sim.Calm }
func (calm) Survives(process.ID, int) int  { return 0 }
