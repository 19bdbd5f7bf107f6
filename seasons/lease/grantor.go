package lease

import (
	"time"

	"paxon/leader"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit/reluctant"
)

// grantor keeps the promise of one process's copies. A timer ends it: one that fires late is safe here.
type grantor struct {
	net      process.Net[Message]
	answers  *reluctant.Net[register.Message]
	clock    process.Clock
	duration time.Duration
	copies   register.Surveyor // Nil before start.
	leader   leader.Leader

	holder process.ID // 0 if a crash has erased it.
	latest Request    // The latest request of the holder that the promise covers.
	stop   func()     // Cancels the timer. Nil while no grant is in force.
}

func (g *grantor) start(copies register.Surveyor, l leader.Leader, restarted bool) {
	g.copies, g.leader = copies, l
	if restarted {
		g.promise(0)
	}
}

// excludes reports whether a grant to another process than p may be in force.
func (g *grantor) excludes(p process.ID) bool { return g.stop != nil && p != g.holder }

// onRequest grants only to the leader. Otherwise a process that wrongly leads could block all decisions.
func (g *grantor) onRequest(from process.ID, m Request) {
	if g.copies == nil || g.excludes(from) {
		return
	}
	if p, _ := g.leader.Leader(); p == from {
		if g.stop == nil || m.after(g.latest) {
			g.latest = m
		}
		g.promise(from)
		g.copies.Survey(1, func(held register.Held) { g.net.Send(from, Grant{m, held.End()}) })
	}
}

// onRelease ends the promise early. A RELEASE may be overtaken by a later request, whose grant must stay.
func (g *grantor) onRelease(from process.ID, m Release) {
	covers := m.Last.Incarnation == g.latest.Incarnation && !g.latest.after(m.Last)
	if g.stop != nil && from == g.holder && covers {
		g.stop()
		g.expire()
	}
}

func (g *grantor) promise(holder process.ID) {
	if g.stop != nil {
		g.stop()
	}
	g.holder, g.stop = holder, g.clock.After(g.duration, g.expire)
}

func (g *grantor) expire() {
	g.stop = nil
	g.answers.Release(func(process.ID, register.Message) bool { return true })
}
