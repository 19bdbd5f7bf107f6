package retransmit

import (
	"fmt"
	"slices"

	"paxon/process"
)

// Net is the links of one part. Besides the plain send of process.Net they have s-send.
type Net[M any] interface {
	process.Net[M]
	// SSend sends m to a process again and again, until it is received there or cancelled.
	SSend(to process.ID, m M) Ticket
	// Cancel ends the sending of a message. It does nothing for the zero Ticket, or for a message that
	// does not wait any more.
	Cancel(t Ticket)
	// Waits reports whether a message is neither acknowledged nor cancelled.
	Waits(t Ticket) bool
}

// Ticket identifies an s-sent message, so that its sender can cancel it.
type Ticket struct {
	to  process.ID
	seq uint64
}

// NewTicket is the ticket of a message with a number above 0. It is for implementations of Net other
// than Links.
func NewTicket(to process.ID, number uint64) Ticket { return Ticket{to, number} }

// Number tells the ticket from those of other messages to the same process. It is 0 for the zero Ticket.
func (t Ticket) Number() uint64 { return t.seq }

// Links are the links of one process to all, with retransmission.
type Links struct {
	net         process.Net[Packet]
	clock       process.Clock
	incarnation process.Incarnation
	config      Config
	peers       []*peer // By process.ID − 1, nil for this process.
	ordered     func(p process.ID) bool
	loop        loop

	receive   func(from process.ID, m process.Message) (accepted bool)
	restarted func(p process.ID)
}

// New makes the links of an incarnation of a process. Deliver must be called before anything is received.
func New(
	net process.Net[Packet], clock process.Clock, incarnation process.Incarnation, config Config,
) *Links {
	r := &Links{net: net, clock: clock, incarnation: incarnation, config: config}
	for _, p := range net.All() {
		if p != net.Self() {
			r.peer(p)
		}
	}
	return r
}

// Deliver sets the handlers. Receive takes a message. If it returns false, the message is rejected, and
// comes again later if it was s-sent. Restarted is called when a peer is found to run as a new
// incarnation, other than its first. That one has forgotten what the earlier ones received.
func (r *Links) Deliver(
	receive func(from process.ID, m process.Message) (accepted bool), restarted func(p process.ID),
) {
	r.receive, r.restarted = receive, restarted
}

// Self is the process that these links belong to.
func (r *Links) Self() process.ID { return r.net.Self() }

// All is every process, in ascending order.
func (r *Links) All() []process.ID { return r.net.All() }

// Heard is the last incarnation of a process that a packet has come from, 0 if none has.
func (r *Links) Heard(p process.ID) process.Incarnation {
	if p == r.net.Self() {
		return r.incarnation
	}
	return r.peer(p).incarnation
}

// Widen raises Config.Window to a number, unless it is larger.
func (r *Links) Widen(window int) { r.config.Window = max(r.config.Window, window) }

// Send sends m once, and it may be lost. To this process itself it always arrives.
func (r *Links) Send(to process.ID, m process.Message) {
	if to == r.net.Self() {
		r.sendToSelf(entry{body: m})
		return
	}
	r.peer(to).send(0, m)
}

// SSend is s-send (Fig. 11, line 4).
func (r *Links) SSend(to process.ID, m process.Message) Ticket {
	if to == r.net.Self() {
		return r.ssendToSelf(m)
	}
	p := r.peer(to)
	if p.live == r.config.Window {
		panic(p.overflow(m))
	}
	return p.keep(m)
}

// Cancel drops a message that is no longer needed.
func (r *Links) Cancel(t Ticket) {
	switch {
	case t.seq == 0:
	case t.to == r.net.Self():
		r.loop.remove(t.seq)
	default:
		r.peer(t.to).cancel(t.seq)
	}
}

// Receive takes a packet from the links (Fig. 11, line 12).
func (r *Links) Receive(from process.ID, packet Packet) {
	if from == r.net.Self() {
		r.receiveFromSelf(packet)
		return
	}
	r.peer(from).receive(packet)
}

// Reconnected is called by a host that has connections when the one to p is back. Messages that p has
// not acknowledged are sent again at once, or after a probe, and not at the next tick of the timer.
func (r *Links) Reconnected(p process.ID) {
	r.peer(p).repeat(r.config.Window)
}

// Waits reports whether a message is neither acknowledged nor cancelled.
func (r *Links) Waits(t Ticket) bool {
	if t.seq == 0 {
		return false
	}
	if t.to == r.net.Self() {
		_, found := r.loop.find(t.seq)
		return found
	}
	p := r.peer(t.to)
	i, found := p.find(t.seq)
	return found && p.queue[i].body != nil
}

// Kept is how many messages wait for p. For the process itself, only those count that it has rejected.
func (r *Links) Kept(p process.ID) int {
	if p == r.net.Self() {
		return r.loop.rejected
	}
	return r.peer(p).live
}

func (r *Links) peer(p process.ID) *peer {
	if p == 0 || int(p) > len(r.peers) || r.peers[p-1] == nil {
		r.add(p)
	}
	return r.peers[p-1]
}

// add makes the peer of a process. Processes may join after New.
func (r *Links) add(p process.ID) {
	if p == r.net.Self() || !slices.Contains(r.net.All(), p) {
		panic(fmt.Sprintf("retransmit: %v has no link to %v, only to the others of %v",
			r.net.Self(), p, r.net.All()))
	}
	for len(r.peers) < int(p) {
		r.peers = append(r.peers, nil)
	}
	r.peers[p-1] = newPeer(r, p)
}
