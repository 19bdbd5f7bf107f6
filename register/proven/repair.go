package proven

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// Nothing is s-sent: a liar never acknowledges, and a restart forgets what was acknowledged. Each process
// tells how far it is. While one makes no progress, the others repeat their messages for the instances that
// it lacks.

// Tick sends a STATUS, and repeats lost messages. The caller calls it at intervals of at least a round trip.
func (r *Registers) Tick() {
	status := Status{View: r.View(), Open: r.Open(), Next: r.next, Stable: r.own().stable}
	for _, e := range r.standing.Evidence {
		status.Liars = append(status.Liars, e.Liar(r.all))
	}
	r.sendOthers(status)
	r.own().status, r.own().fresh = status, true
	send, clogged, mark := r.repetition()
	defer mark()
	r.sendViewChange(send)
	end := r.standing.Checkpoint.Next() + r.span()
	lacked := end
	for _, p := range r.peers {
		if p.fresh && p.status.Next == p.before {
			lacked = min(lacked, max(p.before, r.floor))
		}
	}
	for i := range r.peers {
		p := &r.peers[i]
		fresh := p.fresh
		p.fresh, p.before = false, p.status.Next
		if slices.Contains(clogged, r.all[i]) {
			continue // With a new p.mark, the two marks might never have passed at the same Tick.
		}
		passed, repeated := r.passed(i, end), false
		if fresh {
			r.repeatStanding(send, r.all[i], p.status)
			// Also to itself: a restart has emptied the tallies.
			repeated = r.repeatClaims(send, i, lacked, end, passed)
		}
		if pipe := r.pipe(i); pipe != nil && (repeated || p.marked != r.begun && passed == p.marked) {
			p.mark, p.marked = pipe.Mark(), r.begun
			pipe.Passed(p.mark) // It sends the probe.
		}
	}
	for l := r.floor; l < end; l++ {
		if s := r.slots[l]; s != nil {
			if d := s.decision; s.old && l >= r.next && s.value(d.digest) != nil {
				r.Decided(l, r.roundOf(d.view), s.value(d.digest)) // It may have been too far ahead before.
			}
			s.old = true
		}
	}
}

// sender sends a message to a member.
type sender func(to process.ID, m Message)

// repetition returns the sender of one Tick, and the function that ends it. The sender leaves out the clogged
// members, whose pipes may still hold the last repetition. On a thin link, repetitions would otherwise queue
// without end, and keep a member from the progress that ends them.
func (r *Registers) repetition() (send sender, clogged []process.ID, mark func()) {
	if r.Pipe == nil {
		return r.net.Send, nil, func() {}
	}
	var served []process.ID
	for i, q := range r.all {
		if pipe := r.Pipe(q); pipe != nil && !pipe.Passed(r.peers[i].repeated) {
			clogged = append(clogged, q)
		}
	}
	send = func(to process.ID, m Message) {
		if !slices.Contains(clogged, to) {
			r.net.Send(to, m)
			served = append(served, to)
		}
	}
	return send, clogged, func() {
		for i, q := range r.all {
			if pipe := r.Pipe(q); pipe != nil && slices.Contains(served, q) {
				r.peers[i].repeated = pipe.Mark()
				pipe.Passed(r.peers[i].repeated) // It sends the probe.
			}
		}
	}
}

// pipe is the link of the leader to a member, if that keeps the order of packets.
func (r *Registers) pipe(i int) *retransmit.Pipe {
	if r.Pipe == nil || !r.leads() {
		return nil
	}
	return r.Pipe(r.all[i])
}

// passed is the instance up to which no proposal waits in the link to a member. Without a pipe it is end.
func (r *Registers) passed(i int, end register.Instance) register.Instance {
	switch pipe := r.pipe(i); {
	case pipe == nil:
		return end
	case pipe.Passed(r.peers[i].mark):
		return r.peers[i].marked
	}
	return 0
}

func (r *Registers) onStatus(i int, m Status) {
	if len(m.Liars) <= len(r.all) && len(m.Stable.Signed.Signature) <= process.MaxSignature {
		r.peers[i].status, r.peers[i].fresh = m, true
		r.onStable(i, m.Stable)
	}
}

// repeatStanding sends a process the evidence and the opening that it lacks.
func (r *Registers) repeatStanding(send sender, to process.ID, has Status) {
	for _, e := range r.standing.Evidence {
		if !slices.Contains(has.Liars, e.Liar(r.all)) {
			send(to, e)
		}
	}
	switch o, open := openingOf(r.View(), r.standing.Openings); {
	case !r.leads() || to == r.self || has.View > r.View() || has.View == r.View() && has.Open:
	case open:
		send(to, Open{o, r.standing.Checkpoint})
	case r.opening != nil:
		send(to, r.opening.NewView)
	}
}

// repeatClaims sends a member what this process has said of some instances in this view. The leader also
// repeats up to a window of proposals that the member has not answered, up to the instance passed. It
// reports whether there were any.
func (r *Registers) repeatClaims(send sender, i int, from, end, passed register.Instance) (repeated bool) {
	to, v, proposals := r.all[i], r.View(), r.Window
	for l := from; l < end; l++ {
		s := r.slots[l]
		if s == nil || !s.old || s.storing > 0 {
			continue
		}
		if s.Accept.View == v {
			if r.leads() && s.first[i].view < v && proposals > 0 && l <= passed {
				proposals--
				send(to, s.Accept)
			}
			send(to, r.firstClaim(s))
		}
		if s.Vote.View == v && (s.Again || r.Steps == ThreeSteps) {
			send(to, s.secondClaim())
		}
	}
	return proposals < r.Window
}
