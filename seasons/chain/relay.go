package chain

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// relay is one process of a chain. It takes a message, and sends it one hop further.
type relay struct {
	net    retransmit.Net[Message]
	host   seasons.Host
	leader func() (process.ID, bool) // It names none where a suite builds the registers alone.
	// copies take a passed WRITE, like one from the links.
	copies interface {
		Receive(from process.ID, m register.Message) (accepted bool)
	}
	broadcast *tob.TOB // Nil where a suite builds the registers alone.

	passed []passed // At most one for each instance, the oldest first.

	// before has sent the WRITE of the instance newest. Only a catch-up through pipes asks for it.
	before process.Derived[process.ID]
	newest process.Derived[register.Instance]
}

// passed is an s-sent PASS.
type passed struct {
	instance register.Instance
	ticket   retransmit.Ticket
}

// onPass rejects what the registers reject. So a process that is far behind passes nothing on, and is late.
func (r *relay) onPass(from process.ID, m Pass) (accepted bool) {
	if m.Again > 0 { // Its route leaves out those that have the WRITE, so it does not show the chain.
		from = r.before.Value
	}
	r.came(from, m.Write.Instance)
	if !r.host.Linked(m.From) || !r.copies.Receive(m.From, m.Write) {
		return false
	}
	r.net.Send(m.From, Got{m.Write.Instance, m.Write.Round, m.Again})
	r.pass(m)
	return true
}

// pass s-sends a PASS to the first process of its rest.
func (r *relay) pass(m Pass) {
	if len(m.Rest) == 0 || !r.host.Linked(m.Rest[0]) {
		return
	}
	r.cancel(func(l register.Instance) bool { return l == m.Write.Instance })
	if len(r.passed) == int(r.host.Options.Limits.Ahead) { // OwnPart.WaitingEach allows no more.
		r.net.Cancel(r.passed[0].ticket)
		r.passed = slices.Delete(r.passed, 0, 1)
	}
	next := m.Rest[0]
	m.Rest = m.Rest[1:]
	r.passed = append(r.passed, passed{m.Write.Instance, r.net.SSend(next, m)})
}

func (r *relay) cancel(which func(l register.Instance) bool) {
	r.passed = slices.DeleteFunc(r.passed, func(p passed) bool {
		ends := which(p.instance)
		if ends {
			r.net.Cancel(p.ticket)
		}
		return ends
	})
}

func (r *relay) onDecided(from process.ID, m Decided) {
	r.tell(m.Rest, m.Instance, m.Round)
	r.broadcast.Receive(from, tob.Decision{Instance: m.Instance, Round: m.Round})
}

// tell sends a decision to the first process of a route.
func (r *relay) tell(route []process.ID, l register.Instance, k register.Round) {
	if len(route) > 0 && r.host.Linked(route[0]) {
		r.net.Send(route[0], Decided{route[1:], l, k})
	}
}

// came notes who has sent a WRITE. The registers show a passed one again, as from its proposer.
func (r *relay) came(from process.ID, l register.Instance) {
	if l > r.newest.Value && from != r.net.Self() {
		r.before.Value, r.newest.Value = from, l
	}
}

// upstream is tob.Parts.Upstream. A process that has no live predecessor guesses the last follower. A wrong
// guess of the leader would cost more: a feed takes half of its uplink.
func (r *relay) upstream(leader process.ID) process.ID {
	if q := r.before.Value; slices.Contains(r.net.All(), q) && !r.host.Suspects(q) {
		return q
	}
	for _, q := range slices.Backward(r.net.All()) {
		if q != leader && q != r.net.Self() && !r.host.Suspects(q) {
			return q
		}
	}
	return leader
}
