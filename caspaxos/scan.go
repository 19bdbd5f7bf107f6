package caspaxos

import (
	"time"

	"paxon/internal/flight"
	"paxon/process"
)

// scanAtOnce is how many registers a scan has in flight at most: enough for many to share an fsync.
const scanAtOnce = 512

// scan is the identity transition x → x of every key (§2.3.1), page by page.
type scan struct {
	listed   []Listed // Keys of the page that are not begun yet.
	inFlight int
	bytes    int // Those of the registers in flight.
	window   flight.Window
	next     Place // Where the next page begins.
	// rewritten is how many registers were rewritten in this run. It is only told to operators.
	rewritten process.Derived[int]
}

func (s *scan) stop() { s.listed, s.window, s.rewritten.Value = nil, flight.Window{}, 0 }

// scanFrom scans the keys of one page, and then those of the next ones.
func (d *driver) scanFrom(from Place) { d.part.list(from, 0, scanning{run: d.run(), from: from}) }

// scanning is the client of a list of keys, and of their transitions.
type scanning struct {
	run
	from          Place
	bytes, flying int           // Those of a transition, and of all that were in flight
	begun         time.Duration // when it began.
}

func (d scanning) listed(keys []Listed, next Place) {
	if d.stopped() {
		return
	}
	if d.from == first() {
		keys = append(keys, Listed{Key: configurationKey})
	}
	d.scan.listed, d.scan.inFlight, d.scan.bytes, d.scan.next = keys, 0, 0, next
	d.transit()
}

// broken needs to do nothing: the configuration has changed, and the driver begins another run.
func (scanning) broken() {}

// transit begins x → x at the next keys, and goes on once all keys of the page are done.
func (d scanning) transit() {
	s := &d.scan
	for !d.stopped() && len(s.listed) > 0 && s.inFlight < scanAtOnce &&
		s.window.Admits(s.bytes, s.listed[0].Bytes) {
		key := s.listed[0].Key
		d.bytes, d.flying, d.begun = s.listed[0].Bytes, s.bytes+s.listed[0].Bytes, d.part.now()
		s.listed, s.bytes = s.listed[1:], d.flying
		s.inFlight++
		d.part.change(key, Read{}, false, d)
	}
	switch {
	case d.stopped() || len(s.listed) > 0 || s.inFlight > 0:
	case s.next.End():
		d.decideNext()
	default:
		d.scanFrom(s.next)
	}
}

func (d scanning) ended(o Outcome) {
	if d.stopped() {
		return
	}
	if o.Status != Done { // The key was not rewritten, so the step cannot be completed.
		d.end(o.Status)
		return
	}
	d.scan.inFlight, d.scan.bytes = d.scan.inFlight-1, d.scan.bytes-d.bytes
	d.scan.window.Landed(d.flying, d.part.now()-d.begun)
	d.scan.rewritten.Value++
	d.transit()
}

// Scanned is how many registers this process has rewritten so far for the present step of a change of
// membership (PhaseScanning), 0 if it needs none.
func (p *CASPaxos) Scanned() int { return p.driver.scan.rewritten.Value }
