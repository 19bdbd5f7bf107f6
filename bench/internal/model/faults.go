package model

import (
	"time"

	"paxon/process"
)

// Slow makes the processor and the disk of a process take so many times as long from now on.
func (c *Cluster) Slow(p process.ID, times int) { c.machines[p-1].slowness = times }

// Isolate cuts all links of a process for good. It needs Config.Free.
func (c *Cluster) Isolate(p process.ID) { c.world.Isolate(p, true) }

// Kill ends a process for good, as kill -9 does: the others see its connections end. If it is silent, its
// whole machine is lost, and they see nothing. The clients of the process look for the leader.
func (c *Cluster) Kill(p process.ID, silent bool) {
	m := c.machines[p-1]
	m.dead = true
	c.world.Crash(p)
	for _, s := range m.streams {
		if !silent {
			s.close()
		}
	}
	for _, s := range m.loads {
		if s.Away == nil {
			s.end()
		}
		s.after(s.away, func() {
			for _, other := range c.machines {
				s.ask(other)
			}
		})
	}
}

// askAgain is how soon something is looked at again, as by the client of a real run.
const askAgain = 2 * time.Millisecond

// close gives the receiver a hint, behind all that was written.
func (s *stream) close() {
	if s.passed < s.flushed {
		s.from.world.At(askAgain, s.close)
		return
	}
	s.to.After(s.delay, func() { s.to.parts.Hint(s.from.id) })
}

// ask asks a process again and again whether it leads, until the client has found one that does.
func (s *sender) ask(m *machine) {
	if m.dead || !s.machine.dead {
		return
	}
	way := s.Away(m.id)
	s.after(way, func() {
		if m.cluster.LeaderOf(m.id) != m.id {
			s.after(way+askAgain, func() { s.ask(m) })
			return
		}
		s.after(way, func() { s.moveTo(m) })
	})
}

// moveTo sends all requests that have no answer to another process.
func (s *sender) moveTo(m *machine) {
	if !s.machine.dead {
		return // Another one has answered first.
	}
	s.connect(m)
	s.writes, s.reads = queue{all: s.writes.all}, queue{all: s.reads.all}
	for _, r := range s.keyed {
		s.reads.all = append(s.reads.all, r.pending)
	}
	s.keyed = nil
	s.posted = true
	m.After(s.away, s.submit)
}
