// Package lab4 is retransmission to one other process.
package lab4

import (
	"time"

	"paxon/process"
	"paxon/teach/labs/kit"
)

// Interval is the time between two attempts.
const Interval = 10 * time.Millisecond

// Link is one end of the link between two processes. Both ends send and receive.
type Link struct {
	wire    kit.Wire
	clock   process.Clock
	waiting map[uint64]process.Message // By number.
	taken   map[uint64]bool            // The numbers of the peer's messages that were delivered.
}

// New makes an end of a link. It is called again after every crash.
func New(wire kit.Wire, clock process.Clock) *Link {
	l := &Link{wire: wire, clock: clock, waiting: map[uint64]process.Message{}}
	l.taken = map[uint64]bool{}
	return l
}

// SSend sends message number n until the peer has acknowledged it, or until Cancel.
func (l *Link) SSend(n uint64, m process.Message) {
	l.waiting[n] = m
	l.attempt(n)
}

func (l *Link) attempt(n uint64) {
	if l.Waits(n) {
		l.wire.Data(n, l.waiting[n])
		l.clock.After(Interval, func() { l.attempt(n) })
	}
}

// Cancel ends the sending of a message.
func (l *Link) Cancel(n uint64) { delete(l.waiting, n) }

// Waits says whether a message is neither acknowledged nor cancelled.
func (l *Link) Waits(n uint64) bool { return l.waiting[n] != nil }

// OnData takes the peer's message number n.
func (l *Link) OnData(n uint64, m process.Message) {
	if l.taken[n] || l.wire.Deliver(m) {
		l.taken[n] = true
		l.wire.Ack(n)
	}
}

// OnAck takes the peer's acknowledgement of number n.
func (l *Link) OnAck(n uint64) {
	delete(l.waiting, n)
}

// OnRestart tells that the peer has crashed and recovered. Its numbers begin at 1 again.
func (l *Link) OnRestart() {
	clear(l.taken)
}
