package loop

import (
	"paxon/internal/budget"
	"paxon/node/internal/store"
	"paxon/node/memory"
	"paxon/process"
	"paxon/retransmit"
	"paxon/tob"
)

// Loop runs the parts of a process. Its host sets the exported fields before Run. From then on, only the
// goroutine that runs an iteration uses the fields, apart from the Inbox.
type Loop struct {
	*Inbox
	Parts   Parts
	Network *Network
	Store   *store.Store // Nil for variants that do not recover.
	Card    *memory.Card // Reads and writes shared memory. Nil without segments.
	// Intercept takes the packets that are for the host itself, also while the gate is closed.
	Intercept func(from process.ID, p retransmit.Packet) (taken bool)

	gate gate
	// atATime is after how many packets the guards are evaluated within an iteration, 0 for only at its end.
	// A process may read more instances at a time than a leader may have open. There would be no room for the
	// last ones, because the first are not delivered yet. No process would send them again.
	atATime int

	taken mail // That of this iteration.
	busy  bool // This iteration has a request of this program.
}

// New returns a loop that takes no packets while its store is behind.
func New() *Loop {
	l := &Loop{}
	l.Inbox = newInbox(func() bool { return l.Store == nil || !l.Store.Behind() })
	return l
}

// Parts are what a loop runs. All methods are called on the loop.
type Parts interface {
	// Receive handles a packet from another process.
	Receive(from process.ID, p retransmit.Packet)
	// Own handles a packet from this process to itself.
	Own(from process.ID, p retransmit.Packet)
	// Turn evaluates the guards of the parts, once or more in each iteration.
	Turn()
	// Ended is called at the end of each iteration.
	Ended()
	// Awaited reports whether others wait for this process, and could go on without its disk: the other
	// processes while it leads, or its own readers.
	Awaited() bool
}

// SetLimits adapts the loop and its store to the window of a broadcast.
func (l *Loop) SetLimits(limits tob.Limits) {
	l.atATime = int(limits.Window)
	if l.Store != nil {
		l.Store.WindowBytes = limits.WindowBytes()
	}
}

// Run runs iterations until the inbox is closed.
func (l *Loop) Run() {
	l.release()
	for l.take(&l.taken) {
		l.iterate()
	}
}

// Arrived takes packets from a peer, on the goroutine that has read them. That goroutine runs the iteration
// itself if none is running, because waking another goroutine takes longer than an iteration.
func (l *Loop) Arrived(from process.ID, packets []retransmit.Packet) {
	if l.receive(from, packets, &l.taken) {
		l.iterate()
	}
}

// Incomplete is the body of a packet that no peer has sent. It stands for the first bytes of the next one.
type Incomplete struct{}

// Arriving is link.Config.Arriving.
func (l *Loop) Arriving(from process.ID) {
	if l.arriving(from, &l.taken) {
		l.iterate()
	}
}

// RunTimer runs the call of a timer on the loop. The timer's goroutine runs the iteration if none is running.
func (l *Loop) RunTimer(call func()) {
	if l.call(call, &l.taken) {
		l.iterate()
	}
}

// iterate runs one iteration on the mail that was taken.
func (l *Loop) iterate() {
	l.handle()
	l.end()
	l.release()
}

// handle runs the handlers for all mail.
func (l *Loop) handle() {
	for _, call := range l.taken.calls {
		call()
	}
	for i, a := range l.taken.packets {
		if l.atATime > 0 && i > 0 && i%l.atATime == 0 && !l.gate.closed {
			l.Parts.Turn()
		}
		if !l.Intercept(a.from, a.packet) && !l.gate.closed {
			l.Parts.Receive(a.from, a.packet)
		}
	}
	l.busy = len(l.taken.requests) > 0
	for _, s := range l.taken.requests {
		if !l.gate.holds(s) {
			s.Begin()
		}
	}
	l.taken = mail{
		budget.Emptied(l.taken.calls), budget.Emptied(l.taken.packets), budget.Emptied(l.taken.requests),
	}
}

// end sends and stores what the iteration has produced, with one write for each peer and one fsync. Long
// messages have been written already.
func (l *Loop) end() {
	l.flush()
	for l.Store.Dirty() && l.Store.Sync(l.idle()) {
		l.flush()
	}
	l.Parts.Ended()
	if l.Card != nil && l.Card.Waiting() > 0 && !l.gate.closed {
		l.Post(func() {})
	}
}

// mostPolls is enough for a decision with a read. The bound keeps a duel of leaders from holding up the mail.
const mostPolls = 8

// flush evaluates the guards, handles what the process has sent to itself and the completions of its
// card, and writes what it has sent to others.
func (l *Loop) flush() {
	for polls := 0; !l.gate.closed; polls++ {
		for l.Parts.Turn(); l.Network.deliverOwn(l.Parts.Own); l.Parts.Turn() {
		}
		if l.Card == nil || polls == mostPolls || l.Card.Poll() == 0 {
			break
		}
	}
	l.Network.Links.FlushInOrder(l.Network.delays.Lags)
}

// idle says that the loop has nothing else to do during an fsync: no mail waits, and this program has
// requested nothing in this iteration. After a request other processes fsync at the same time, and a free
// loop handles their answers soonest. Answers, probes and reads must not wait for the disk either.
func (l *Loop) idle() bool { return !l.busy && !l.Parts.Awaited() && l.quiet() }

// gate keeps a process from taking part until its host finds that it may vote. A gate never closes again,
// because a later finding stops the process.
//
// Behind a closed gate the parts are built, so that they can tell their status. But they have not started,
// their guards are not evaluated, packets for them are dropped, and the program's requests wait. Some parts
// set timers when they are built, so the network is muted too.
type gate struct {
	closed bool
	held   []Request // The requests that wait.
	start  func()    // Starts the parts.
}

// CloseGate is called before the parts are built.
func (l *Loop) CloseGate(start func()) {
	l.gate = gate{closed: true, start: start}
	l.Network.muted = true
}

// GateClosed reports whether the process takes no part yet.
func (l *Loop) GateClosed() bool { return l.gate.closed }

// OpenGate starts the parts, and begins the requests that have waited.
func (l *Loop) OpenGate() {
	was := l.gate
	l.gate = gate{}
	l.Network.muted = false
	was.start()
	for _, s := range was.held {
		s.Begin()
	}
}

// holds keeps a request until the gate opens, and reports whether it has done so. The calls of a layer pass,
// because they also report on a process that waits.
func (g *gate) holds(s Request) bool {
	if _, ofLayer := s.(Call); ofLayer || !g.closed {
		return false
	}
	g.held = append(g.held, s)
	return true
}
