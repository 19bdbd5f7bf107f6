package detour

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/retransmit/reluctant"
	"paxon/tob"
)

// registerLinks give the route the first of the sends of a WRITE, and hold all of them back. The registers
// cancel them when they have a quorum.
type registerLinks struct {
	*reluctant.Net[register.Message]
	ends *Ends
}

func (n registerLinks) SSend(to process.ID, m register.Message) retransmit.Ticket {
	e := n.ends
	if e.answers(m) {
		return retransmit.Ticket{}
	}
	w, is := m.(register.Write)
	if !is || e.direct(to) {
		return n.Net.SSend(to, m)
	}
	if e.written != OfWrite(w) {
		e.written = OfWrite(w)
		e.route.Write(w, e.routed(e.members(w.Instance)))
	}
	e.wake()
	return n.Hold(to, m)
}

func (n registerLinks) Send(to process.ID, m register.Message) {
	if !n.ends.answers(m) {
		n.Net.Send(to, m)
	}
}

func (e *Ends) wake() {
	if !e.ticking {
		e.ticking = true
		e.host.Clock.After(e.host.Options.Omega.Timeout, e.tick)
	}
}

// tick sends those WRITEs directly that were already held at the last tick.
func (e *Ends) tick() {
	late := e.waiting
	e.ticking, e.waiting = false, map[Attempt]bool{}
	e.net.Release(func(_ process.ID, m register.Message) bool {
		w, _ := m.(register.Write) // Nothing else is held.
		if late[OfWrite(w)] {
			return true
		}
		e.waiting[OfWrite(w)] = true
		return false
	})
	if len(e.waiting) > 0 {
		e.wake()
	}
}

// way is how a WRITE came. Via is 0 if it came directly.
type way struct {
	attempt Attempt
	via     process.ID
}

// mostWays bounds the ways of WRITEs that are never acknowledged. An answer without a way goes directly.
const mostWays = 256

func (e *Ends) wayOf(a Attempt) int {
	return slices.IndexFunc(e.ways, func(w way) bool { return w.attempt == a })
}

// remember notes the way of a WRITE. The direct way wins, because the leader sends nothing after it.
func (e *Ends) remember(w way) {
	switch i := e.wayOf(w.attempt); {
	case i < 0:
		e.ways = append(e.ways[max(0, len(e.ways)+1-mostWays):], w)
	case w.via == 0:
		e.ways[i] = w
	}
}

// answers gives a message to the route, if it acknowledges a WRITE that came by the route.
func (e *Ends) answers(m register.Message) bool {
	a, is := m.(register.AckWrite)
	if !is {
		return false
	}
	i := e.wayOf(OfAck(a))
	if i < 0 {
		return false
	}
	via := e.ways[i].via
	e.ways = slices.Delete(e.ways, i, i+1)
	if via != 0 {
		e.route.Ack(a, via)
	}
	return via != 0
}

// registers note the WRITEs that come directly.
type registers struct {
	register.Array
	ends *Ends
}

func (r registers) Receive(from process.ID, m register.Message) bool {
	if w, is := m.(register.Write); is {
		r.ends.remember(way{attempt: OfWrite(w)})
	}
	return r.Array.Receive(from, m)
}

// broadcastLinks give the route the first of the sends of a DECISION, and drop the others.
type broadcastLinks struct {
	retransmit.Net[tob.Message]
	ends *Ends
}

func (n broadcastLinks) Send(to process.ID, m tob.Message) {
	e := n.ends
	switch d, is := m.(tob.Decision); {
	case !is || len(d.Value) > 0 || e.direct(to):
		n.Net.Send(to, m)
	case e.decided != d.Instance:
		e.decided = d.Instance
		e.route.Decision(d, e.routed(n.All()))
	}
}
