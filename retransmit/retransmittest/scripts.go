package retransmittest

import (
	"time"

	"paxon/conformance"
	"paxon/internal/tooling/suite"
	"paxon/sim"
)

// script is a scenario. It begins with processes that have started. All messages that still wait when
// it ends must arrive.
type script struct {
	name string
	tell func(c *cluster)
}

// scripts are the scenarios that the assumptions allow.
func scripts(a conformance.Assumptions) []script {
	all := []script{{"all send to all", everyone}}
	if a.Processes < 2 {
		return all
	}
	all = append(all, script{"messages are rejected for a while", reject})
	if a.Loss {
		all = append(all,
			script{"a link is cut for ten seconds", func(c *cluster) { cut(c, false) }},
			script{"messages are cancelled while a link is cut", func(c *cluster) { cut(c, true) }})
	}
	if a.Crashes != 0 && a.Recovers {
		all = append(all, script{"a process crashes and recovers", restart})
	}
	return append(all, repeats(a)...)
}

func (s script) run(f Factory, a conformance.Assumptions) *conformance.Failure {
	c := watch(f, sim.NewWorld(a.Processes, suite.Prompt{}))
	for _, p := range c.world.All() {
		c.world.Start(p)
	}
	s.tell(c)
	c.finish()
	return c.Failure(conformance.Script, s.name)
}

// everyone makes all processes send and s-send to all, themselves included.
func everyone(c *cluster) {
	for _, p := range c.world.All() {
		for _, q := range c.world.All() {
			c.send(p, q)
			c.ssend(p, q)
		}
	}
	c.world.Until(c.world.Now() + Bound)
	for _, m := range c.order {
		if !m.stubborn && len(m.accepted) == 0 {
			c.Fail(NonTriviality, "plain send of %s: it does not arrive at %v, although no packet was lost",
				m.name, m.to)
		}
	}
}

// reject rejects all messages for a second. The messages of p1 must still wait then.
func reject(c *cluster) {
	c.rejectFor(time.Second)
	for range Window / 2 {
		c.ssend(1, 2)
	}
	c.world.Until(c.world.Now() + time.Second)
	for _, m := range c.order {
		if !m.sender.links.Waits(m.ticket) {
			c.Fail(Delivery, "%s does not wait any more, although %v has rejected it", m.name, m.to)
		}
	}
}

// cut makes p1 s-send messages while its link is cut, for ten seconds. It may then cancel some between
// the others.
func cut(c *cluster, cancel bool) {
	c.world.Cut(1, 2, true)
	for range Window / 2 {
		c.ssend(1, 2)
	}
	c.world.Until(c.world.Now() + 10*time.Second)
	for range Window / 4 {
		if cancel {
			c.cancel(1, 1)
		}
	}
	c.world.Cut(1, 2, false)
}

// restart crashes p2 twice. Each time it has received messages, and another one is in flight to it.
func restart(c *cluster) {
	for range 2 {
		c.ssend(1, 2)
		c.ssend(2, 1)
		c.world.Until(c.world.Now() + 100*time.Millisecond)
		c.ssend(1, 2)
		c.world.Crash(2)
		c.world.Until(c.world.Now() + 100*time.Millisecond)
		c.world.Start(2)
	}
}
