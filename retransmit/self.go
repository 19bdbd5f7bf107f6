package retransmit

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/process"
)

// loop is what a process has s-sent to itself, and has neither accepted nor cancelled.
type loop struct {
	queue    []looped // In ascending order of their numbers.
	last     uint64   // The number of the last message.
	rejected int      // How many messages in queue were rejected.
	timer    bool     // The timer for their repetition runs.

	memory process.Derived[[]looped] // The whole slice that queue is the end of.
}

type looped struct {
	entry
	rejected bool // It was rejected at least once.
	due      bool // It is not in flight.
}

func (l *loop) find(seq uint64) (i int, found bool) {
	return slices.BinarySearchFunc(l.queue, seq, func(e looped, seq uint64) int {
		return cmp.Compare(e.seq, seq)
	})
}

// remove drops a message, if it still waits.
func (l *loop) remove(seq uint64) {
	i, found := l.find(seq)
	if !found {
		return
	}
	if l.queue[i].rejected {
		l.rejected--
	}
	if i == 0 { // The usual case must not move thousands of entries.
		l.queue[0], l.queue = looped{}, l.queue[1:]
	} else {
		l.queue = slices.Delete(l.queue, i, i+1)
	}
}

// ssendToSelf is lines 10–11 of Fig. 11. The message cannot be lost, so only a rejection repeats it.
func (r *Links) ssendToSelf(m process.Message) Ticket {
	r.loop.last++
	e := entry{seq: r.loop.last, body: m}
	r.loop.queue = process.Push(r.loop.queue, &r.loop.memory, looped{entry: e})
	r.sendToSelf(e)
	return Ticket{r.net.Self(), e.seq}
}

// sendToSelf sends a message once. The number is 0 for a plain send.
func (r *Links) sendToSelf(e entry) {
	r.net.Send(r.net.Self(), Packet{From: r.incarnation, To: r.incarnation, Base: e.seq, Body: e.body})
}

// receiveFromSelf keeps an s-sent message that its part rejects, unless it is cancelled.
func (r *Links) receiveFromSelf(packet Packet) {
	l := &r.loop
	if r.receive(r.net.Self(), packet.Body) {
		l.remove(packet.Base)
		return
	}
	i, waits := l.find(packet.Base)
	if !waits {
		return
	}
	if !l.queue[i].rejected {
		if l.rejected == r.config.Window {
			panic(fmt.Sprintf("retransmit: %v rejects one more %T of its own, where %d rejected messages "+
				"wait: expected at most %d, retransmit.Config.Window: cancel messages that are no longer "+
				"needed, or accept them", r.net.Self(), packet.Body, l.rejected, r.config.Window))
		}
		l.rejected++
	}
	l.queue[i].rejected, l.queue[i].due = true, true
	if !l.timer {
		l.timer = true
		r.clock.After(r.config.Interval, r.repeatToSelf)
	}
}

func (r *Links) repeatToSelf() {
	r.loop.timer = false
	for i := range r.loop.queue {
		if e := &r.loop.queue[i]; e.due {
			e.due = false
			r.sendToSelf(e.entry)
		}
	}
}
