package stubborn

import (
	"maps"
	"time"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// Season replaces retransmission.
func Season() seasons.Season {
	return seasons.Season{
		Name: "stubborn", Layer: -1, Editable: true, Assumes: "nothing more than plain Paxos",
		Apply: func(v seasons.Variant) seasons.Variant {
			v = v.Replacing(v.Retransmit)
			v.Retransmit = func(h seasons.Host, c retransmit.Config) retransmit.Module {
				return New(h.Net, h.Clock, h.Incarnation, c.Interval)
			}
			return v
		},
	}
}

type links struct {
	retransmit.Basic
	net         process.Net[retransmit.Packet]
	clock       process.Clock
	incarnation process.Incarnation
	interval    time.Duration
	receive     func(from process.ID, m process.Message) (accepted bool)
	restarted   func(p process.ID)

	xmitmsg map[retransmit.Ticket]process.Message
	peers   map[process.ID]*peer
}

type peer struct {
	sent, oldest uint64 // The numbers of the last message to it, and of the first that may still wait.

	incarnation process.Incarnation
	base        uint64          // That incarnation's oldest.
	received    map[uint64]bool // From base on.
}

// New makes the links of one incarnation.
func New(
	net process.Net[retransmit.Packet], clock process.Clock, i process.Incarnation, interval time.Duration,
) retransmit.Module {
	return &links{
		net: net, clock: clock, incarnation: i, interval: interval,
		xmitmsg: map[retransmit.Ticket]process.Message{}, peers: map[process.ID]*peer{},
	}
}

func (l *links) Deliver(receive func(process.ID, process.Message) bool, restarted func(process.ID)) {
	l.receive, l.restarted = receive, restarted
}

func (l *links) Send(to process.ID, m process.Message) {
	l.net.Send(to, retransmit.Packet{From: l.incarnation, Body: m})
}

// SSend keeps a message, and sends it (lines 4–9).
func (l *links) SSend(to process.ID, m process.Message) retransmit.Ticket {
	l.peer(to).sent++
	t := retransmit.NewTicket(to, l.peer(to).sent)
	l.xmitmsg[t] = m
	l.retransmit(to, t)
	return t
}

// retransmit repeats a message while it is kept (lines 18–21).
func (l *links) retransmit(to process.ID, t retransmit.Ticket) {
	if !l.Waits(t) {
		return
	}
	p := l.peer(to)
	for !l.Waits(retransmit.NewTicket(to, p.oldest)) {
		p.oldest++
	}
	m := l.xmitmsg[t]
	l.net.Send(to, retransmit.Packet{From: l.incarnation, Seq: t.Number(), Base: p.oldest, Body: m})
	l.clock.After(l.interval, func() { l.retransmit(to, t) })
}

func (l *links) Cancel(t retransmit.Ticket)     { delete(l.xmitmsg, t) }
func (l *links) Waits(t retransmit.Ticket) bool { return l.xmitmsg[t] != nil }

// Receive takes a packet (lines 12–17). Beyond the figure, it reports restarts and drops duplicates.
func (l *links) Receive(from process.ID, packet retransmit.Packet) {
	p := l.peer(from)
	if packet.From > p.incarnation {
		p.incarnation, p.base, p.received = packet.From, 0, map[uint64]bool{}
		if packet.From > 1 && from != l.net.Self() {
			l.restarted(from)
		}
	}
	switch {
	case packet.From < p.incarnation: // The sender has crashed since.
	case packet.Body == nil:
		if packet.To == l.incarnation {
			l.Cancel(retransmit.NewTicket(from, packet.Ack)) // 13–15
		}
	case packet.Seq == 0:
		l.receive(from, packet.Body)
	case packet.Seq < p.base: // The sender does not wait for this one.
	case p.received[packet.Seq] || l.receive(from, packet.Body): // 16–17
		l.net.Send(from, retransmit.Packet{From: l.incarnation, To: packet.From, Ack: packet.Seq})
		if p.received[packet.Seq] = true; packet.Base > p.base {
			p.base = packet.Base
			maps.DeleteFunc(p.received, func(seq uint64, _ bool) bool { return seq < p.base })
		}
	}
}

// Kept is optional. Metrics show it, and CASPaxos sends less to a peer for which much is kept.
func (l *links) Kept(p process.ID) (n int) {
	for seq := l.peer(p).oldest; seq <= l.peer(p).sent; seq++ {
		if l.Waits(retransmit.NewTicket(p, seq)) {
			n++
		}
	}
	return n
}

func (l *links) peer(p process.ID) *peer {
	if l.peers[p] == nil {
		l.peers[p] = &peer{received: map[uint64]bool{}}
	}
	return l.peers[p]
}
