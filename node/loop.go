package node

import (
	"paxon/internal/inquiry"
	"paxon/node/memory"
	"paxon/process"
	"paxon/retransmit"
	"paxon/tob"
)

// loop is the event loop: it runs the parts of a process. Only the goroutine that runs an iteration uses its
// fields.
type loop struct {
	inbox   *inbox
	network *network
	store   *store       // Nil for variants that do not recover.
	card    *memory.Card // Nil without segments.
	hosted  hosted
	marks   *marks
	gate    gate
	// These get their packets also while the gate is closed.
	founding *founding
	desk     *inquiry.Desk
	// atATime is after how many packets the guards are evaluated within an iteration, 0 for only at its end.
	// A process may read more instances at a time than a leader may have open. There would be no room for the
	// last ones, because the first are not delivered yet. No process would send them again.
	atATime int

	mail mail
	busy bool // This iteration has a request of this program.
}

// hosted is the parts that a loop runs. All methods are called on the loop.
type hosted interface {
	// receive handles a packet from another process.
	receive(from process.ID, p retransmit.Packet)
	// own handles a packet from this process to itself.
	own(from process.ID, p retransmit.Packet)
	// guards evaluates the guards of the parts, once or more in each iteration.
	guards()
	// ended is called at the end of each iteration.
	ended()
	// leads reports whether the other processes wait for this one, and could decide without its disk.
	leads() bool
}

// setLimits adapts the loop and its store to the window of a broadcast.
func (l *loop) setLimits(limits tob.Limits) {
	l.atATime = int(limits.Window)
	if l.store != nil {
		l.store.windowBytes = limits.WindowBytes()
	}
}

// run runs iterations until the inbox is closed.
func (l *loop) run() {
	l.inbox.release()
	for l.inbox.take(&l.mail) {
		l.iterate()
	}
}

// arrived takes packets from a peer, on the goroutine that has read them. That goroutine runs the iteration
// itself if none is running, because waking another goroutine takes longer than an iteration.
func (l *loop) arrived(from process.ID, packets []retransmit.Packet) {
	if l.inbox.receive(from, packets, &l.mail) {
		l.iterate()
	}
}

// incomplete is the body of a packet that no peer has sent. It stands for the first bytes of the next one.
type incomplete struct{}

// arriving is link.Config.Arriving.
func (l *loop) arriving(from process.ID) {
	if l.inbox.arriving(from, &l.mail) {
		l.iterate()
	}
}

// rang runs the call of a timer on the loop. The timer's goroutine runs the iteration if none is running.
func (l *loop) rang(call func()) {
	if l.inbox.call(call, &l.mail) {
		l.iterate()
	}
}

// iterate runs one iteration on the mail that was taken.
func (l *loop) iterate() {
	l.handle()
	l.end()
	l.inbox.release()
}

// handle runs the handlers for all mail.
func (l *loop) handle() {
	for _, call := range l.mail.calls {
		call()
	}
	for i, a := range l.mail.packets {
		if l.atATime > 0 && i > 0 && i%l.atATime == 0 && !l.gate.closed {
			l.hosted.guards()
		}
		l.dispatch(a.from, a.packet)
	}
	l.busy = len(l.mail.submissions) > 0
	for _, s := range l.mail.submissions {
		if !l.gate.holds(s) {
			s.begin()
		}
	}
	l.mail = mail{
		emptied(l.mail.calls), emptied(l.mail.packets), emptied(l.mail.submissions),
	}
}

// dispatch hands a packet of a peer to the part that it is for.
func (l *loop) dispatch(from process.ID, p retransmit.Packet) {
	switch m := p.Body.(type) {
	case offer:
		l.founding.hear(from, m)
	case inquiry.Packet:
		l.desk.Receive(from, m)
	default:
		if !l.gate.closed {
			l.hosted.receive(from, p)
		}
	}
}

// end sends and stores what the iteration has produced, with one write for each peer and one fsync. Long
// messages have been written already.
func (l *loop) end() {
	l.launch()
	for l.store != nil && l.store.put > 0 && l.store.force(l.idle()) {
		l.launch()
	}
	l.hosted.ended()
	if l.card != nil && l.card.Waiting() > 0 && !l.gate.closed {
		l.inbox.post(func() {})
	}
}

// mostPolls is enough for a decision with a read. The bound keeps a duel of leaders from holding up the mail.
const mostPolls = 8

// launch evaluates the guards, handles what the process has sent to itself and the completions of its
// card, and writes what it has sent to others.
func (l *loop) launch() {
	for polls := 0; !l.gate.closed; polls++ {
		for l.hosted.guards(); l.network.deliverOwn(l.hosted.own); l.hosted.guards() {
		}
		if l.card == nil || polls == mostPolls || l.card.Poll() == 0 {
			break
		}
	}
	l.network.links.Flush()
}

// idle says that the loop has nothing else to do during an fsync: no mail waits, and this program has
// requested nothing in this iteration. After a request other processes fsync at the same time, and a free
// loop handles their answers soonest. A leader is never idle: answers and probes must not wait for its disk.
func (l *loop) idle() bool { return !l.busy && !l.hosted.leads() && l.inbox.quiet() }
