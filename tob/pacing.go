package tob

import (
	"maps"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// A process that sends each message at once spends its window early in a long round trip. All later messages
// then wait for the first answer, and the same bunch forms again in each round trip. So while half of the
// window is in flight, batches keep a distance: the round trip divided by the window.
//
// The measured round trip includes the queue of a full link or a slow disk. A pause leaves neither idle,
// because it ends when less than half of the window is in flight.

// longTrip is the shortest round trip that is paced. A timer would be too coarse for the pauses of a shorter
// one.
const longTrip = 5 * time.Millisecond

// pacing has the two windows of a process.
type pacing struct {
	proposals, forwards pacer
	instance            register.Instance // The proposal that is being timed.
	ticket              retransmit.Ticket // The FORWARD that is being timed.
	long                bool              // An open proposal may have several places.
}

// pacer spreads the batches of one window. It times one batch in a round trip, and none while less than half
// of the window is in flight.
type pacer struct {
	trips  [3]time.Duration // The last ones. The least counts, so one stall causes no pause.
	timing bool
	begun  time.Duration // When the batch left that is being timed.
	taken  bool          // This turn has taken a batch.
	due    time.Duration // The end of the pause, 0 if there is none.
	alarm  time.Duration // When the last timer fires, 0 if it has.
}

// takePaced is take, but finds nothing during a pause. A turn follows when the pause ends.
func (t *TOB) takePaced(p *pacer, whose Whose, maxBytes int) register.Value {
	if p.due != 0 && t.pool.Waits(t.clients) && t.halfSpent(p) && p.pauses(t.Pacing) {
		return nil
	}
	if p == &t.pacing.proposals {
		if t.pacing.long && t.crowded() {
			return nil
		}
		t.updateThrottle()
		if t.throttled() {
			return nil
		}
	}
	batch := t.take(whose, maxBytes)
	p.taken = p.taken || len(batch) > 0 && t.Pacing != nil
	return batch
}

// leastPlace is the bytes of one place in a window, unless Limits.Batch is more.
const leastPlace = 1 << 20

// places is how many places of a window a batch takes. One message may have many MiB, and a whole window of
// those would overflow the queue of a link.
func (t *TOB) places(batch []byte) int {
	if t.Pacing == nil {
		return 1
	}
	return max(1, len(batch)/max(t.Limits.Batch, leastPlace))
}

// WindowBytes bounds the bytes of the batches that a leader with Parts.Pacing has open at a time.
func (l Limits) WindowBytes() int64 {
	place := int64(max(l.Batch, leastPlace))
	mostInPlace := 2 * place     // The places of a batch are rounded down.
	overhang := int64(l.Payload) // The last free place takes a message of any length.
	return int64(l.Window)*mostInPlace + overhang
}

// crowded reports whether the open proposals take all places of the window.
func (t *TOB) crowded() bool {
	places := 0
	for _, l := range slices.Sorted(maps.Keys(t.open)) {
		places += t.places(t.open[l].batch)
	}
	t.pacing.long = places > len(t.open)
	return t.pacing.long && uint64(places) >= t.Configurations.Window(t.next)
}

// halfSpent reports whether at least half of a window is in flight.
func (t *TOB) halfSpent(p *pacer) bool {
	if p == &t.pacing.forwards {
		i := len(t.forwards) - int(t.Limits.Window+1)/2
		return i >= 0 && t.Net.Waits(t.forwards[i]) // The leader acknowledges them in order.
	}
	return len(t.open) > 0 && 2*t.begun() >= t.Configurations.Window(t.next)
}

// begun is how many instances have begun and are not delivered. Other processes may own some.
func (t *TOB) begun() uint64 { return uint64(max(t.highest+1, t.next) - t.next) }

// paceWindows ends a turn. It measures the round trips, and begins a pause behind the batches of this turn.
func (t *TOB) paceWindows() {
	s := &t.pacing
	if s.proposals.timing && t.next > s.instance {
		s.proposals.answered(t.Pacing)
	}
	if s.forwards.timing && !t.Net.Waits(s.ticket) {
		s.forwards.answered(t.Pacing)
	}
	if s.proposals.taken && t.halfSpent(&s.proposals) {
		own := t.Configurations.Window(t.next) * uint64(len(t.open)) / t.begun()
		if s.proposals.sent(t.Pacing, own, t.pool.Waits(t.clients)) {
			s.instance = t.highest
		}
	}
	if s.forwards.taken && t.halfSpent(&s.forwards) &&
		s.forwards.sent(t.Pacing, t.Limits.Window, t.pool.Waits(t.clients)) {
		s.ticket = t.forwards[len(t.forwards)-1]
	}
	s.proposals.taken, s.forwards.taken = false, false
}

// sent follows a batch in a window of so many, and reports whether that batch is timed. No pause begins
// while a backlog waits, because full batches gain nothing by it.
func (p *pacer) sent(clock process.Monotonic, window uint64, backlog bool) (timed bool) {
	p.due = 0
	if trip := slices.Min(p.trips[:]); trip >= longTrip && !backlog {
		p.due = clock.Now() + trip/time.Duration(max(window, 1))
	}
	if timed = !p.timing; timed {
		p.timing, p.begun = true, clock.Now()
	}
	return timed
}

// answered ends the round trip of the batch that is being timed.
func (p *pacer) answered(clock process.Monotonic) {
	copy(p.trips[1:], p.trips[:])
	p.trips[0], p.timing = clock.Now()-p.begun, false
}

// pauses reports whether the pause lasts. It then has a timer for its end.
func (p *pacer) pauses(clock process.Monotonic) bool {
	rest := p.due - clock.Now()
	if rest <= 0 {
		p.due = 0
	} else if p.alarm != p.due {
		p.alarm = p.due
		clock.After(rest, func() { p.alarm = 0 })
	}
	return rest > 0
}
