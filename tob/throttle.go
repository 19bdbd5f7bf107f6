package tob

import "time"

// A load that fills the leader's link or the disks leaves nothing for a catch-up. A voter that returns then
// delivers old instances just as fast as the others decide new ones, and stays behind for ever. So the leader
// throttles its proposals, by one rule:
//
//	The leader rests for a part of the time, while that lets a returning voter catch up.
//
// During a rest, no instance is open, and the voter has the link to itself. The leader rests by the clock,
// and never waits for the voter. So the clients keep their part of the time, whatever the voter does. The
// voter's deliveries could not time the proposals, because a busy disk lets them come in lumps, many seconds
// apart. And a leader that works without a limit between its rests always sees how fast it could decide.
//
// The type comeback finds out whether the rests help. They are only for a voter that has been away. A
// follower that falls behind while it is in touch is slower than the others, and must not set their pace.
//
// There is no throttle where followers pass WRITEs on (Parts.Upstream). Such a season routes around a
// follower by its lag, and rests would hide that lag.

// restParts is how much rest the leader owes for workParts of time with open proposals. All idle time is
// rest, so a light load is never held back.
type restParts int64

const (
	workParts = 3
	// longRests are for a voter that lags and delivers steadily, as it does over a full link. TCP may give
	// its young connection only a tenth of that link, and the leader then works at nearly twice its usual
	// rate. The rests stop whenever the voter gains enough, so the clients keep half of their usual rate.
	longRests restParts = 6
	// shortRests are for a voter that waits for its disk, which is busy or hangs. They leave the clients
	// three fifths of the time.
	shortRests restParts = 2
)

const (
	// shortestRest is how much the leader owes before it stops. Each stop empties its pipeline.
	shortestRest = 100 * time.Millisecond
	// longestRest bounds the pause that clients see after a window that has taken many seconds.
	longestRest = 2 * time.Second
)

// throttle is the leader's account of work and rest.
type throttle struct {
	odometer odometer
	parts    restParts // It is 0 unless some voter is helped, and so are the fields below.

	owed    time.Duration // The rest that is due.
	counted time.Duration // The time up to which it is counted.
	working bool          // The leader has worked since then.
	stopped bool          // The leader takes no batch before it owes nothing.
	rested  bool          // A rest has begun since the throttle is on.
	alarm   bool          // A timer is set for the end of the rest.
}

// restsNeeded is the longest rests that some voter needs. It is 0 unless this process leads.
func (t *TOB) restsNeeded() (parts restParts) {
	if t.leader != t.self {
		return 0
	}
	for _, p := range t.Configurations.view.Value.latest.Members {
		if o := t.peers[p]; o != nil && t.hears(p) {
			parts = max(parts, o.comeback.Value.rests(int64(t.Limits.Update)))
		}
	}
	return parts
}

// switchThrottle follows each regular heartbeat. While the throttle is on, it also precedes each batch,
// because the last heartbeat of a voter may have come.
func (t *TOB) switchThrottle() {
	s, parts := &t.throttle.Value, t.restsNeeded()
	if parts == 0 {
		*s = throttle{odometer: s.odometer}
	} else if s.parts == 0 {
		s.counted = t.Pacing.Now()
	}
	s.parts = parts
}

// countRest brings the account up to date. It ends each turn.
func (t *TOB) countRest() {
	s := &t.throttle.Value
	if s.parts == 0 {
		return
	}
	now := t.Pacing.Now()
	if passed := now - s.counted; s.working {
		s.owed = min(s.owed+passed*time.Duration(s.parts)/workParts, longestRest)
	} else {
		s.owed = max(s.owed-passed, 0)
	}
	s.counted, s.working = now, len(t.open) > 0 || t.SendValues && t.sendsDecisions()
	s.stopped = s.owed >= shortestRest || s.stopped && s.owed > 0
}

// sendsDecisions reports whether decisions are still on their way to each follower that keeps up. Where they
// carry the values, they are what fills the link, and no proposal stays open meanwhile.
func (t *TOB) sendsDecisions() (sends bool) {
	for _, p := range t.Configurations.view.Value.latest.Members {
		switch o := t.peer(p); {
		case p == t.self, !t.hears(p), o.comeback.Value.underway, len(o.ground.goals) >= trailBeats:
		case o.next >= t.next:
			return false
		default:
			sends = true
		}
	}
	return sends
}

// rests reports whether the next batch must wait. A turn follows when the rest ends.
func (t *TOB) rests() bool {
	s := &t.throttle.Value
	if s.parts == 0 {
		return false
	}
	t.switchThrottle()
	t.countRest()
	if s.stopped && !s.working && !s.alarm {
		s.rested, s.alarm = true, true
		t.Pacing.After(s.owed, func() { s.alarm = false })
	}
	return s.stopped
}
