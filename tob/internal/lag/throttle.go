package lag

import (
	"time"

	"paxon/register"
)

// A load that fills the leader's link or the disks leaves nothing for a catch-up. A voter that returns then
// delivers old instances just as fast as the others decide new ones, and stays behind for ever. So the leader
// throttles its proposals, by one rule:
//
//	The leader rests for a part of the time, while that lets a returning voter catch up.
//
// During a rest, no instance is open, and the voter has the link to itself. The leader rests by the clock,
// and never waits for the voter. So the clients keep their part of the time, whatever the voter does. The
// voter's deliveries could not time the proposals, because a busy disk lets them come in bunches, many
// seconds apart. And a leader that works at full speed between its rests sees how fast it could decide.
//
// A rest can begin only once the open instances are decided, and a whole window of those may take many
// seconds. So while it helps a voter, the leader opens only a burst at a time: what it decides in burstTime.
//
// The type catchUp finds out whether the rests help. They are only for a voter that has been away. A
// follower that falls behind while it is in touch is slower than the others, and must not set their pace.

// Rest is how much rest the leader owes for workParts of time with open proposals. All idle time is rest, so
// a light load is never held back.
type Rest int64

const workParts = 3

const (
	// Unhelped is for a peer that is no reason for a throttle.
	Unhelped Rest = -1
	// noRests is for a voter that gains enough without rests at present. The leader only keeps to its bursts.
	noRests Rest = 0
	// longRests are for a voter that lags and delivers steadily, as it does over a full link. TCP may give
	// its young connection only a tenth of that link, and the leader then works at nearly twice its usual
	// rate. The rests stop whenever the voter gains enough, so the clients keep half of their usual rate.
	longRests Rest = 6
	// shortRests are for a voter that waits for its disk, which is busy or hangs. They leave the clients
	// three fifths of the time.
	shortRests Rest = 2
)

const (
	// shortestRest is how much the leader owes before it stops. Each stop empties its pipeline.
	shortestRest = 100 * time.Millisecond
	// burstTime is longer than a round trip between continents, so that a burst keeps such a link busy.
	burstTime = 400 * time.Millisecond
	// longestRest bounds the pause that clients see after a very long message, or after the window that was
	// open when the throttle began. A long rest takes two burstTimes. The third is for a burst's last batch.
	longestRest = 3 * burstTime
)

// throttleState is off without a voter to help. Otherwise the leader goes round the other four states.
type throttleState uint8

const (
	off      throttleState = iota
	idle                   // Nothing is in flight, and a batch may leave. The debt of rest shrinks.
	working                // Batches are in flight. The debt grows.
	draining               // The debt has reached shortestRest, so no batch leaves. It still grows.
	resting                // Nothing is in flight, and no batch leaves before the debt is paid.
)

// marksInUpdate is how often the offsets are marked within the bytes of one UPDATE.
const marksInUpdate = 4

// Throttle is the leader's account of work and rest.
type Throttle struct {
	update  int64 // The length of an UPDATE.
	offsets offsets
	state   throttleState // While it is off, the fields below are 0.

	rest    Rest          // The longest that a voter needs.
	owed    time.Duration // The rest that is due.
	counted time.Duration // The time up to which it is counted.
	rested  bool          // A rest has begun since rest was last noRests.
	alarm   bool          // A timer runs for the end of a rest. It may outlast that rest.

	burst  int64         // The most bytes that were decided in one measurement, 0 before the first.
	worked time.Duration // The work since the last measurement,
	from   int64         // and the offset at that measurement.
}

// NewThrottle returns a throttle that is off. An UPDATE has so many bytes.
func NewThrottle(update int) Throttle { return Throttle{update: int64(update)} }

// Delivered follows the delivery of an instance with so many bytes.
func (t *Throttle) Delivered(l register.Instance, bytes int) {
	t.offsets.add(l, bytes, int(t.update/marksInUpdate))
}

// BytesSince estimates the bytes that were delivered from an instance on.
func (t *Throttle) BytesSince(l register.Instance) int64 {
	return t.offsets.last.bytes - t.offsets.before(l)
}

// On reports whether the leader helps a voter.
func (t *Throttle) On() bool { return t.state != off }

// Admits reports whether another batch may leave while so many bytes are in flight.
func (t *Throttle) Admits(inFlight int64) bool {
	return !t.stopped() && (t.burst == 0 || inFlight < t.burst)
}

func (t *Throttle) stopped() bool { return t.state == draining || t.state == resting }
func (t *Throttle) busy() bool    { return t.state == working || t.state == draining }

// Switch takes the longest Rest of all voters.
func (t *Throttle) Switch(rest Rest, now time.Duration) {
	switch {
	case rest == Unhelped:
		*t = Throttle{update: t.update, offsets: t.offsets}
		return
	case t.state == off:
		t.state, t.counted, t.from = idle, now, t.offsets.last.bytes
	case rest == noRests:
		t.owed, t.rested = 0, false
		t.enter(t.busy())
	}
	t.rest = rest
}

// Count brings the account of a throttle that is on up to date. Busy says that batches are in flight now.
func (t *Throttle) Count(busy bool, now time.Duration) {
	if passed := now - t.counted; t.busy() {
		t.owed = min(t.owed+passed*time.Duration(t.rest)/workParts, longestRest)
		t.measureBurst(passed)
	} else {
		t.owed = max(t.owed-passed, 0)
	}
	t.counted = now
	t.enter(busy)
}

// enter chooses the state by the debt.
func (t *Throttle) enter(busy bool) {
	switch stops := t.owed >= shortestRest || t.stopped() && t.owed > 0; {
	case stops && busy:
		t.state = draining
	case stops:
		t.state = resting
	case busy:
		t.state = working
	default:
		t.state = idle
	}
}

// measureBurst follows a time of work. A measurement lasts for burstTime, or until a decision if that takes
// longer. The highest one counts, because a short burst would itself make the next measurement lower.
func (t *Throttle) measureBurst(passed time.Duration) {
	t.worked += passed
	if decided := t.offsets.last.bytes - t.from; t.worked >= burstTime && decided > 0 {
		t.burst = max(t.burst, decided)
		t.worked, t.from = 0, t.offsets.last.bytes
	}
}

// BeginRest returns the length of a rest that has no timer yet, or 0. The caller sets one, which calls Wake.
func (t *Throttle) BeginRest() time.Duration {
	if t.state != resting || t.alarm {
		return 0
	}
	t.rested, t.alarm = true, true
	return t.owed
}

// Wake hears that the timer of a rest has fired.
func (t *Throttle) Wake() { t.alarm = false }
