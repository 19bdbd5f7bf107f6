package tob

import (
	"maps"
	"slices"
	"time"

	"paxon/process"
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
// voter's deliveries could not time the proposals, because a busy disk lets them come in lumps, many seconds
// apart. And a leader that works at full speed between its rests always sees how fast it could decide.
//
// A rest can begin only once the open instances are decided, and a whole window of those may take many
// seconds. So while it helps a voter, the leader opens only a burst at a time: what it decides in burstTime.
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
	// burstTime is longer than a round trip between continents, so that a burst keeps such a link busy.
	burstTime = 400 * time.Millisecond
	// longestRest bounds the pause that clients see after a very long message, or after the window that was
	// open when the throttle began. A long rest takes two burstTimes. The third is for a burst's last batch.
	longestRest = 3 * burstTime
)

// throttle is the leader's account of work and rest.
type throttle struct {
	odometer odometer
	on       bool      // Some voter is helped. Otherwise the fields below are 0.
	parts    restParts // The longest rests that such a voter needs.

	owed    time.Duration // The rest that is due.
	counted time.Duration // The time up to which it is counted.
	working bool          // The leader has worked since then.
	stopped bool          // The leader takes no batch before it owes nothing.
	rested  bool          // A rest has begun since parts was last 0.
	alarm   bool          // A timer is set for the end of the rest.

	burst  int64         // The most bytes that were decided in one measurement, 0 before the first.
	worked time.Duration // The work since the last measurement,
	from   int64         // and the odometer at that measurement.
}

// throttles reports whether this variant and its host have a throttle.
func (t *TOB) throttles() bool { return t.Pacing != nil && t.Upstream == nil }

// helps reports whether this process leads, and would rest for a voter if that needed it.
func (t *TOB) helps(p process.ID) bool {
	o := t.peers[p]
	return t.leader == t.self && o != nil && o.comeback.Value.helped() && t.hears(p)
}

// RestsFor returns the voters for which this leader holds its proposals back, so that they catch up. A voter
// is among them from the first rest until it has caught up, or the leader gives up on it.
func (t *TOB) RestsFor() (voters []process.ID) {
	for _, p := range t.Configurations.view.Value.latest.Members {
		if t.helps(p) && t.peers[p].comeback.Value.throttled > 0 {
			voters = append(voters, p)
		}
	}
	return voters
}

// switchThrottle follows each regular heartbeat. While the throttle is on, it also precedes each batch,
// because the last heartbeat of a voter may have come.
func (t *TOB) switchThrottle() {
	s, wasOn := &t.throttle.Value, t.throttle.Value.on
	s.on, s.parts = false, 0
	for _, p := range t.Configurations.view.Value.latest.Members {
		if t.helps(p) {
			s.on = true
			s.parts = max(s.parts, t.peers[p].comeback.Value.rests(int64(t.Limits.Update)))
		}
	}
	switch {
	case !s.on:
		*s = throttle{odometer: s.odometer}
	case !wasOn:
		s.counted, s.from = t.Pacing.Now(), s.odometer.last.bytes
	case s.parts == 0:
		s.owed, s.stopped, s.rested = 0, false, false
	}
}

// countRest brings the account up to date. It ends each turn.
func (t *TOB) countRest() {
	s := &t.throttle.Value
	if !s.on {
		return
	}
	now := t.Pacing.Now()
	if passed := now - s.counted; s.working {
		s.owed = min(s.owed+passed*time.Duration(s.parts)/workParts, longestRest)
		s.measureBurst(passed)
	} else {
		s.owed = max(s.owed-passed, 0)
	}
	s.counted, s.working = now, len(t.open) > 0 || t.travelling() > 0
	s.stopped = s.owed >= shortestRest || s.stopped && s.owed > 0
}

// measureBurst follows a time of work. A measurement lasts for burstTime, or until a decision if that takes
// longer. The highest one counts, because a short burst would itself make the next measurement lower.
func (s *throttle) measureBurst(passed time.Duration) {
	s.worked += passed
	if decided := s.odometer.last.bytes - s.from; s.worked >= burstTime && decided > 0 {
		s.burst = max(s.burst, decided)
		s.worked, s.from = 0, s.odometer.last.bytes
	}
}

// travelling is the bytes of decisions that are still on their way to each follower that keeps up. It is 0
// unless decisions carry the values. They are then what fills the link, and no proposal stays open meanwhile.
func (t *TOB) travelling() (bytes int64) {
	if !t.SendValues {
		return 0
	}
	var furthest register.Instance
	for _, p := range t.Configurations.view.Value.latest.Members {
		o := t.peer(p)
		if p != t.self && t.hears(p) && !o.comeback.Value.underway && len(o.ground.goals) < trailBeats {
			furthest = max(furthest, o.next)
		}
	}
	if furthest == 0 {
		return 0
	}
	return t.throttle.Value.odometer.since(furthest)
}

// burstIsFull reports whether the leader has begun as many bytes as it may at a time.
func (t *TOB) burstIsFull() bool {
	s, begun := &t.throttle.Value, t.travelling()
	for _, l := range slices.Sorted(maps.Keys(t.open)) {
		begun += int64(len(t.open[l].batch))
	}
	return s.burst > 0 && begun >= s.burst
}

// rests reports whether the next batch must wait. A turn follows when the rest ends.
func (t *TOB) rests() bool {
	s := &t.throttle.Value
	if !s.on {
		return false
	}
	t.switchThrottle()
	t.countRest()
	if s.stopped && !s.working && !s.alarm {
		s.rested, s.alarm = true, true
		t.Pacing.After(s.owed, func() { s.alarm = false })
	}
	return s.stopped || t.burstIsFull()
}
