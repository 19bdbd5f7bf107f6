package tob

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
	// lumpBytes is how much a voter may deliver at once. It takes a whole feed, and then waits for its disk.
	lumpBytes = feedBytes * 3 / 2
	// The wait for another try is so many bytes of deliveries. It doubles with each try that fails.
	shortestWait, longestWait = lumpBytes / 2, 16 * lumpBytes
	// nearBeats is a lag in heartbeats that distance may explain. The rests remove any other lag of that size
	// within settleBeats.
	nearBeats   = 10
	settleBeats = 4 * nearBeats
	// A load is a trickle if it decides less than one UPDATE in so many heartbeats.
	trickleBeats = 128
)

// comeback follows a process from its return until it has caught up. The leader rests for it while four
// conditions hold. They count the bytes that the process delivers, and those that are decided meanwhile.
//
//   - It is fast enough. It delivers seven tenths of what the leader could have decided without the rests.
//     A follower on a thin line does not, nor does one whose disk is slow or hangs. Only a try of the rests
//     tells a thin line from a small share of the leader's link, so each comeback begins with one.
//   - It needs the rests. It delivers fewer than fifteen bytes for eight.
//   - It is not overdue. It should have caught up once four times its first lag is decided. A later
//     lag does not count, or a voter that keeps falling behind would get rests for ever.
//   - The load is more than a trickle. Callers with short messages can keep an instance open all the time
//     and fill nothing. The bytes of a single try would then last for many minutes.
type comeback struct {
	underway bool
	// feedIn counts down the first heartbeats of a new incarnation, for feedRestarted.
	feedIn int
	// moves says that the process has had a feed, or has delivered. The time before shows nothing about its
	// speed: it may be fetching a snapshot.
	moves bool
	// The first two conditions hold while these sums of bytes are positive. Both are bounded, so that they
	// follow a change of speed.
	speed, need int64
	trickle     int64 // The last condition holds unless this sum, which is bounded too, is positive.
	wait        int64 // For another try, after the last one that has failed.
	dry         int64 // The bytes that were decided since it has last delivered.
	lag         int64
	firstLag    int64 // Its lag when the rests began.
	throttled   int64 // The bytes that were decided for its sake between rests.
	near        int   // For how many heartbeats in a row its lag has been below nearBeats.

	// These are from the last heartbeat.
	next    register.Instance // Its nextBatch, 0 before the first heartbeat.
	decided int64             // The own odometer.
}

// rests is how the leader should rest for the process. It is 0 unless the conditions hold.
func (c *comeback) rests(update int64) restParts {
	switch {
	case c.speed <= 0 || c.need <= 0 || c.throttled >= 4*c.firstLag || c.trickle > 0:
		return 0
	case c.dry < update && c.lag > update:
		return longRests
	}
	return shortRests
}

// newComeback has the credit for a first try. Update is the length of an UPDATE. The process delivers nothing
// while one arrives, so both sums allow for that. The first UPDATE takes longest, because the connection is
// young, and the WRITEs that were open at its start come first.
func newComeback(update int64) comeback {
	return comeback{underway: true, speed: 4 * update, need: -update}
}

// count takes the bytes between two heartbeats. Rested says that the throttle has held the leader back.
func (c *comeback) count(delivered, decided, update int64, rested bool) {
	speed := c.speed + delivered
	if rests := c.rests(update); rested && rests > 0 {
		unthrottled := decided * int64(rests+workParts) / workParts
		speed -= unthrottled * 7 / 10
		c.throttled += decided
	}
	switch {
	case c.speed <= 0 && speed > 0: // Another try begins.
		speed += 2 * update
	case c.speed > 0 && speed <= 0: // A try has failed.
		c.wait = min(max(2*c.wait, shortestWait), longestWait)
		speed = -c.wait
	}
	c.dry += decided
	if delivered > 0 {
		c.dry = 0
	}
	c.speed = min(speed, lumpBytes)
	c.need = min(max(c.need+decided*15/8-delivered, -update), lumpBytes)
	c.trickle = min(max(c.trickle+update/trickleBeats-decided, -update), update)
}

// beginComeback hears that a process is in touch again. An unfinished comeback goes on, because a process
// loses touch whenever it waits for its disk. What was decided in its absence says nothing about its speed.
func (t *TOB) beginComeback(o *peer) {
	if t.Pacing == nil || t.Upstream != nil {
		return
	}
	c := &o.comeback.Value
	if !c.underway {
		*c = newComeback(int64(t.Limits.Update))
	}
	c.decided, c.near = t.throttle.Value.odometer.last.bytes, 0
}

// followComeback follows a regular heartbeat that has come through a pipe. A follower does so too, because it
// may lead next.
func (t *TOB) followComeback(o *peer) {
	c, meter := &o.comeback.Value, &t.throttle.Value.odometer
	if !c.underway {
		return
	}
	c.near++
	if len(o.ground.goals) >= nearBeats {
		c.near = 0
	}
	if t.isBack(o) {
		*c = comeback{}
		return
	}
	reached := meter.before(o.next)
	if c.moves && t.leader == t.self {
		delivered, decided := reached-meter.before(c.next), meter.last.bytes-c.decided
		c.count(delivered, decided, int64(t.Limits.Update), t.throttle.Value.rested)
	}
	c.moves = c.moves || o.feed != nil || c.next != 0 && o.next > c.next
	c.next, c.decided = o.next, meter.last.bytes
	c.lag = c.decided - reached
	if c.throttled == 0 {
		c.firstLag = c.lag
	}
}

// isBack reports whether a process has caught up. Its disk must have done so too, which its checkpoints show.
// Deliveries may be 16 MiB ahead of the disk, and a full load would never let that backlog shrink. The
// process would vote seconds late, and lose touch again and again.
//
// The heartbeats of a distant process are always out of date. It has caught up once it stays near.
func (t *TOB) isBack(o *peer) bool {
	meter := &t.throttle.Value.odometer
	abreast := o.chase.pace == Abreast && len(o.ground.goals) < goalBeats
	delivered := o.next >= t.next || abreast || o.comeback.Value.near >= settleBeats
	unstored := meter.before(t.checkpoint.durable) - meter.before(o.durable)
	return delivered && unstored <= int64(t.Limits.Update)
}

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
