package node

import "cmp"

// gate keeps a process from taking part until it may vote. Two things can stand against that: the process is
// a founder whose cluster is not founded yet (charter.go), or a peer has found its directory outdated
// (outdated.go). A gate never closes again, because a later finding stops the process.
//
// Behind a closed gate the parts are built, so that they can tell their status. But they have not started,
// their guards are not evaluated, packets for them are dropped, and the program's requests wait. Some parts
// set timers when they are built, so the network is muted too.
//
// A gate belongs to the event loop.
type gate struct {
	closed bool
	held   []submitted // The requests that wait.
	start  func()      // Starts the parts.
}

// mayVote returns a *StalledError that says why the process must not vote now, or nil. It never waits.
func (r *running) mayVote() error { return cmp.Or(r.awaitsAccusers(), r.Founding()) }

// closeGate is called before the parts are built.
func (l *loop) closeGate(start func()) {
	l.gate = gate{closed: true, start: start}
	l.network.muted = true
}

// tryGate lets the event loop open the gate, if the process may vote by then. Any goroutine may call it.
func (r *running) tryGate() {
	r.inbox.post(func() {
		if r.core.gate.closed && r.mayVote() == nil {
			r.core.openGate()
		}
	})
}

func (l *loop) openGate() {
	was := l.gate
	l.gate = gate{}
	l.network.muted = false
	was.start()
	for _, s := range was.held {
		s.begin()
	}
}

// holds keeps a request until the gate opens, and reports whether it has done so. The calls of a layer pass,
// because they also report on a process that waits.
func (g *gate) holds(s submitted) bool {
	if !g.closed {
		return false
	}
	if _, ofLayer := s.(request); ofLayer {
		return false
	}
	g.held = append(g.held, s)
	return true
}
