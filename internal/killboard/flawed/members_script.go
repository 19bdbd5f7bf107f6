package flawed

import (
	"time"

	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// twoPermissions shrinks the window from 2 to 1 at instance 3. p1 has decided instance 2, and p2 decides
// instance 3. Both then write instance 4, and hear only p3.
func twoPermissions(v seasons.Variant) *sim.Violation {
	s := newRivalry(v, 3, 2, func(_, _ process.ID, m process.Message) bool { return decides(m, 4) })
	s.configure(1, func(c *tob.Configuration) { c.Limits.Window = 1 })
	s.leaders[1] = 2
	s.lead(2, "m1")
	return s.compete(1, 2)
}

// stalePromises has p5 lead with the promises of p2 and p3, and then replace the members by p1, p4 and p5.
// From instance 2 on p1 leads as well, in a lower round.
func stalePromises(v seasons.Variant) *sim.Violation {
	s := newRivalry(v, 5, 1, func(from, to process.ID, m process.Message) bool {
		_, asks := m.(register.ReadAll)
		return decides(m, 2) || asks && from == 5 && (to == 1 || to == 4)
	})
	s.configure(5, func(c *tob.Configuration) { c.Members = []process.ID{1, 4, 5} })
	return s.compete(1, 5)
}

func decides(m process.Message, l register.Instance) bool {
	d, is := m.(tob.Decision)
	return is && d.Instance == l
}

// rivalry is a calm run without heartbeats, in which a script appoints the leaders.
type rivalry struct {
	calm
	world   *sim.World
	monitor *sim.Monitor
	leaders []process.ID // By the process that believes in them.
	lost    func(from, to process.ID, m process.Message) bool
}

func newRivalry(
	v seasons.Variant, processes int, window uint64, lost func(from, to process.ID, m process.Message) bool,
) *rivalry {
	s := &rivalry{leaders: make([]process.ID, processes+1), lost: lost}
	v.Leader = func(h seasons.Host, _ omega.Part) leader.Leader { return appointed{&s.leaders[h.Net.Self()]} }
	o := seasons.DefaultOptions()
	o.Limits.Window = window
	s.world = sim.NewWorld(processes, s)
	s.monitor = sim.NewMonitor(s.world)
	s.world.Build = s.monitor.Build(v, o)
	for _, p := range s.world.All() {
		s.world.Start(p)
	}
	return s
}

// at makes a process lead and do something, and waits for all that follows.
func (s *rivalry) at(p process.ID, do func(t *tob.TOB)) {
	s.leaders[p] = p
	if running, is := s.world.Host(p).Actor().(*seasons.Process); is {
		running.Turn()
		s.world.Call(p, func() { do(running.TOB()) })
	}
	s.world.Until(s.world.Now() + 20*sim.Calm)
}

// configure makes a process propose the next configuration, without the steps of an edit.
func (s *rivalry) configure(p process.ID, change func(c *tob.Configuration)) {
	s.at(p, func(t *tob.TOB) {
		c := t.Configurations.Latest()
		c.Epoch++
		change(&c)
		t.Receive(p, tob.Amend{Configuration: c.Batch()})
	})
}

func (s *rivalry) lead(p process.ID, payload string) {
	s.at(p, func(t *tob.TOB) { t.Broadcast([]byte(payload), s.monitor.Broadcast(p, payload, false)) })
}

// compete makes two processes propose one after the other. They do not hear each other.
func (s *rivalry) compete(p, q process.ID) *sim.Violation {
	s.world.Cut(p, q, true)
	s.world.Cut(q, p, true)
	s.lead(p, p.String())
	s.lead(q, q.String())
	return s.monitor.Violation()
}

func (s *rivalry) Message(from, to process.ID, packet retransmit.Packet) []time.Duration {
	if _, beat := packet.Body.(omega.Heartbeat); beat || s.lost(from, to, packet.Body) {
		return nil
	}
	return []time.Duration{sim.Calm}
}

type appointed struct{ leader *process.ID }

func (a appointed) Leader() (process.ID, bool) { return *a.leader, *a.leader != 0 }
