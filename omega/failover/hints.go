package failover

import (
	"slices"
	"time"

	"paxon/process"
)

// hints is what this process does with the hints about one incarnation.
type hints struct {
	grace  time.Duration // Between a hint and the suspicion.
	stop   func()        // Cancels a suspicion that is due. Nil if none is.
	obeyed bool          // The incarnation is suspected because of a hint.
}

func (h *hints) cancel() {
	if h.stop != nil {
		h.stop()
		h.stop = nil
	}
}

// Hint tells that a process may have crashed. It is suspected after its grace, unless a packet of it comes
// first. The grace begins at zero.
func (f *Part) Hint(p process.ID) {
	o := f.known(p)
	if o == nil || p == f.net.Self() || f.Suspects(p) || o.hints.stop != nil ||
		o.hints.grace >= f.config.Timeout {
		return
	}
	grace := o.hints.grace
	follows := func(q process.ID) bool { return f.speaker(q) != nil && f.known(q).trusts == p }
	if o.standing.Resigned && slices.ContainsFunc(f.net.All(), follows) {
		// The votes for its successor are still in flight, and an election needs its own until they are here.
		grace = max(grace, leastPatience*f.config.Tick)
	}
	f.suspectAfter(grace, p, true)
}

// suspectAfter suspects a process by a timer, also if the time is zero. The packets before it have had their
// effects by then. And a wrapper that watches the timers of Ω sees every suspicion.
func (f *Part) suspectAfter(d time.Duration, p process.ID, hinted bool) {
	h := &f.peer(p).hints
	h.cancel()
	h.stop = f.clock.After(d, func() {
		if h.stop = nil; f.Suspects(p) {
			return
		}
		h.obeyed = hinted
		f.Suspect(p)
		f.announce()
	})
}

// revive follows a heartbeat. It proves the hint false that its sender was suspected for. The answer of a
// process that was suspected meanwhile says nothing about the usual noise.
func (f *Part) revive(from process.ID, o *peer) {
	if f.Suspects(from) {
		o.probes.timed = 0
	}
	if o.hints.obeyed {
		o.hints.obeyed = false
		o.hints.grace += f.config.Increase
	}
}

// Alive tells that a packet of a process has come. Any packet counts as life, because a heartbeat may wait
// behind long messages.
func (f *Part) Alive(p process.ID) {
	if o := f.known(p); o != nil {
		o.hints.cancel()
		o.incomplete = 0
	}
	if p != f.trusted {
		return
	}
	f.congestion.receives = true
	silent := f.doubt.silent
	if f.acquit(); silent {
		f.announce()
	}
}
