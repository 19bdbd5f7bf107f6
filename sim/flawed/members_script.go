package flawed

import (
	"time"

	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// twoPermissions shrinks the window from 2 to 1 at instance 3. p1 has decided instance 2, and p2 decides
// instance 3. Both then write instance 4, and hear only p3.
func twoPermissions(v seasons.Variant) *sim.Violation {
	leaders := [...]process.ID{1: 1, 2: 1, 3: 1}
	v.Leader = func(h seasons.Host, _ omega.Part) leader.Leader { return appointed{&leaders[h.Net.Self()]} }
	o := seasons.DefaultOptions()
	o.Limits.Window = 2
	w := sim.NewWorld(3, unannounced{})
	m := sim.NewMonitor(w)
	w.Build = m.Build(v, o)
	at := func(p process.ID, do func(t *tob.TOB)) {
		if running, is := w.Host(p).Actor().(*seasons.Process); is {
			w.Call(p, func() { do(running.TOB()) })
		}
		w.Until(w.Now() + 20*sim.Calm)
	}
	broadcast := func(p process.ID, payload string) {
		at(p, func(t *tob.TOB) { t.Broadcast([]byte(payload), m.Broadcast(p, payload, false)) })
	}
	for _, p := range w.All() {
		w.Start(p)
	}
	at(1, func(t *tob.TOB) { t.Edit(tob.Edit{Limits: tob.Agreed{Window: 1}}, func(tob.Configuration, error) {}) })
	leaders[1], leaders[2] = 2, 2
	broadcast(2, "m1")
	leaders[1] = 1
	w.Cut(1, 2, true)
	w.Cut(2, 1, true)
	broadcast(1, "m2")
	broadcast(2, "m3")
	return m.Violation()
}

// appointed is a leader election that a script makes.
type appointed struct{ leader *process.ID }

func (a appointed) Leader() (process.ID, bool) { return *a.leader, true }

// unannounced is a calm driver that loses the decisions of instance 4, and all heartbeats.
type unannounced struct{}

func (unannounced) Message(_, _ process.ID, packet retransmit.Packet) []time.Duration {
	_, beat := packet.Body.(omega.Heartbeat)
	if d, _ := packet.Body.(tob.Decision); beat || d.Instance == 4 {
		return nil
	}
	return []time.Duration{sim.Calm}
}

func (unannounced) Disk(process.ID) time.Duration { return sim.Calm }
func (unannounced) Survives(process.ID, int) int  { return 0 }
