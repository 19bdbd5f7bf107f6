package tob

import (
	"time"

	"paxon/register"
)

const (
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
	// A shorter absence counts as this long. A single batch would otherwise look like a high rate.
	shortestAbsence = time.Second
	// A process that has run for this long is in no crash loop. Its restart may follow a repair.
	steadyRun = time.Minute
)

// comeback follows a process from its return until it has caught up. The leader rests for it while four
// conditions hold. They count the bytes that the process delivers, and those that are decided meanwhile.
//
//   - It is fast enough. It gains two bytes for five that the clients lose, to the rests and to its share of
//     the leader's link. An equal machine does so with any share. A follower on a thin line does not, nor
//     does one whose disk is slow or hangs. Only a try of the rests tells a thin line from a small share, so
//     each comeback begins with one.
//   - It needs the rests. It delivers fewer than fifteen bytes for eight. Where each follower has its own
//     bottleneck, such as its disk, a higher ratio would take more than half of the clients' rate.
//   - It is not overdue. It should have caught up once four times its first lag is decided. A later
//     lag does not count, or a voter that keeps falling behind would get rests for ever.
//   - The load is more than a trickle. Callers with short messages can keep an instance open all the time
//     and fill nothing. The bytes of a single try would then last for many minutes.
//
// Only a restart after steadyRun ends a comeback. Otherwise a process that crashes again and again would get
// a first try each time.
type comeback struct {
	underway bool
	started  time.Duration // The own clock at its last restart, or at the start of the comeback.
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

	// So many bytes were decided while it was away, in so much time. That is the clients' rate without it.
	missed int64
	away   time.Duration
	// surplus is how far the leader's work is ahead of that rate. It evens out the bursts and the rests.
	surplus int64

	// These are from the last heartbeat.
	next    register.Instance // Its nextBatch, 0 before the first heartbeat.
	decided int64             // The own odometer.
	heard   time.Duration     // The own clock.
}

// helped reports whether the leader would rest for the process, if that needed it.
func (c *comeback) helped() bool {
	return c.moves && c.speed > 0 && !c.overdue() && c.trickle <= 0
}

func (c *comeback) overdue() bool { return c.throttled >= 4*c.firstLag }

// rests is how the leader should rest for the process. It is 0 unless the conditions hold.
func (c *comeback) rests(update int64) restParts {
	switch {
	case !c.helped() || c.need <= 0:
		return 0
	case c.dry < update && c.lag > update:
		return longRests
	}
	return shortRests
}

// newComeback has the credit for a first try. Update is the length of an UPDATE. The process delivers nothing
// while one arrives, so both sums allow for that. The first one takes longest, on a young connection.
func newComeback(update int64) comeback {
	return comeback{underway: true, speed: 3 * update, need: -update}
}

// restart follows a restart of the process. Its lag counts anew, but a try goes on with the credit that is
// left, and the wait after a failed try goes on too. Rests that were overdue have failed.
func (c *comeback) restart(update int64, now time.Duration) {
	if c.heard-c.started >= steadyRun {
		c.underway = false
	}
	c.started = now
	if c.speed > 0 && c.throttled > 0 && c.overdue() {
		c.fail()
	}
	first := newComeback(update)
	c.speed, c.need = min(c.speed, first.speed), first.need
	c.moves, c.next, c.dry, c.throttled = false, 0, 0, 0
}

// fail ends a try, and puts the next one off.
func (c *comeback) fail() {
	c.wait = min(max(2*c.wait, shortestWait), longestWait)
	c.speed = -c.wait
}

// loss is what the clients have lost while so many bytes were decided between rests. If the leader works
// more slowly than during the absence of the process, that takes a share of its link, which is lost too.
func (c *comeback) loss(decided int64, rests restParts, passed time.Duration) int64 {
	toRests := decided * int64(rests) / workParts
	away := max(c.away, shortestAbsence)
	withoutIt := int64(float64(c.missed) * passed.Seconds() / away.Seconds())
	c.surplus += decided + toRests - withoutIt
	toShare := max(-c.surplus, 0)
	c.surplus += toShare
	return toRests + toShare
}

// count takes the bytes and the time between two heartbeats. Rested says that the throttle has held the
// leader back.
func (c *comeback) count(delivered, decided, update int64, passed time.Duration, rested bool) {
	rests, tried := c.rests(update), c.speed > 0
	c.speed += delivered
	if rested && rests > 0 {
		c.speed -= decided + c.loss(decided, rests, passed)*2/5
		c.throttled += decided
	}
	switch {
	case !tried && c.speed > 0: // Another try begins.
		c.speed += 2 * update
		c.need = -update // What it lacked during the wait would make all rests long.
	case tried && c.speed <= 0:
		c.fail()
	}
	c.dry += decided
	if delivered > 0 {
		c.dry = 0
	}
	c.speed = min(c.speed, lumpBytes)
	c.need = min(max(c.need+decided*15/8-delivered, -update), lumpBytes)
	c.trickle = min(max(c.trickle+update/trickleBeats-decided, -update), update)
}

// beginComeback hears that a process is in touch again. An unfinished comeback goes on, because a process
// loses touch whenever it waits for its disk. What was decided in its absence says nothing about its speed.
func (t *TOB) beginComeback(o *peer) {
	if !t.throttles() {
		return
	}
	c := &o.comeback.Value
	decided, now := t.throttle.Value.odometer.last.bytes, t.Pacing.Now()
	missed, away := decided-c.decided, now-c.heard
	if !c.underway {
		*c = newComeback(int64(t.Limits.Update))
		c.started = now
	}
	c.missed += missed
	c.away += away
	c.decided, c.heard, c.near = decided, now, 0
}

// followComeback follows a regular heartbeat that has come through a pipe. A follower does so too, because it
// may lead next.
func (t *TOB) followComeback(o *peer) {
	c, meter := &o.comeback.Value, &t.throttle.Value.odometer
	if !t.throttles() {
		return
	}
	now := t.Pacing.Now()
	c.near++
	if len(o.ground.goals) >= nearBeats {
		c.near = 0
	}
	if !c.underway || t.isBack(o) {
		*c = comeback{decided: meter.last.bytes, heard: now}
		return
	}
	reached := meter.before(o.next)
	if c.moves && t.leader == t.self {
		delivered, decided := reached-meter.before(c.next), meter.last.bytes-c.decided
		c.count(delivered, decided, int64(t.Limits.Update), now-c.heard, t.throttle.Value.rested)
	}
	c.moves = c.moves || o.feed != nil && o.feed.pulled() || c.next != 0 && o.next > c.next
	c.next, c.decided, c.heard = o.next, meter.last.bytes, now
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
