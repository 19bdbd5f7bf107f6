package lag

import (
	"time"

	"paxon/register"
)

// FeedBytes bounds the UPDATEs in flight to one process. It fills 1 Gbit/s over a round trip of 130 ms.
const FeedBytes = 16 << 20

// The numbers of the conditions of catchUp.
const (
	leastGain, perLoss           = 2, 5
	ampleDelivered, ampleDecided = 15, 8
	overdueLags                  = 4
	// A load is light if it decides less than one UPDATE in so many heartbeats.
	lightBeats = 128
)

const (
	// A try begins with a credit of so many UPDATEs, because the process delivers nothing while one arrives.
	// The first one takes longest, on a young connection.
	firstCredit, laterCredit = 3, 2
	// mostAtOnce is how many bytes a voter may deliver at once. It takes a whole feed, and then fsyncs.
	mostAtOnce = FeedBytes * 3 / 2
	// The wait for another try is so many bytes of deliveries. It doubles with each try that fails.
	shortestWait, longestWait = mostAtOnce / 2, 16 * mostAtOnce
	// nearBeats is a lag in heartbeats that distance may explain. The rests remove any other lag of that size
	// within settleBeats.
	nearBeats   = 10
	settleBeats = 4 * nearBeats
	// A shorter absence counts as this long. A single batch would otherwise look like a high rate.
	shortestAbsence = time.Second
	// A process that has run for this long is in no crash loop. Its restart may follow a repair.
	steadyRun = time.Minute
)

// catchUpState is how far a peer has come since it was away.
type catchUpState uint8

const (
	caughtUp catchUpState = iota
	returned              // It may be fetching a snapshot, so this time shows nothing about its speed.
	moving                // It has had a feed, or has delivered.
)

// catchUp follows a process from its return until it has caught up. The leader rests for it while four
// conditions hold. They count the bytes that the process delivers, and those that are decided meanwhile.
//
//   - It is fast enough. It gains two bytes for five that the clients lose, to the rests and to its share of
//     the leader's link. An equal machine does so with any share. A follower on a thin line does not, nor
//     does one whose disk is slow or hangs. Only a try of the rests tells a thin line from a small share, so
//     each catch-up begins with one.
//   - It needs the rests. It delivers fewer than fifteen bytes for eight. Where each follower has its own
//     bottleneck, such as its disk, a higher ratio would take more than half of the clients' rate.
//   - It is not overdue. It should have caught up once four times its first lag is decided. A later
//     lag does not count, or a voter that keeps falling behind would get rests for ever.
//   - The load is not light. Callers with short messages can keep an instance open all the time
//     and fill nothing. The bytes of a single try would then last for many minutes.
//
// Only a restart after steadyRun begins a new catch-up. Otherwise a process that crashes again and again
// would get a first try each time.
type catchUp struct {
	state   catchUpState
	update  int64         // The length of an UPDATE.
	started time.Duration // The own clock at its last restart, or at the start of the catch-up.
	// These sums of bytes are bounded, so that they follow a change of speed. The first two conditions hold
	// while the first two are positive, and the last condition unless the third is.
	speed int64 // delivered − (decided + loss × leastGain / perLoss), the latter only between rests.
	need  int64 // decided × ampleDelivered / ampleDecided − delivered.
	light int64 // heartbeats × update / lightBeats − decided.

	wait      int64 // For another try, after the last one that has failed.
	stalled   int64 // The bytes that were decided since it has last delivered.
	lag       int64
	firstLag  int64 // Its lag when the rests began.
	throttled int64 // The bytes that were decided for its sake between rests.
	near      int   // For how many heartbeats in a row its lag has been below nearBeats.

	// So many bytes were decided while it was away, in so much time. That is the clients' rate without it.
	missed int64
	away   time.Duration
	// surplus is how far the leader's work is ahead of that rate. It evens out the bursts and the rests.
	surplus int64

	// These are from the last heartbeat.
	next    register.Instance // Its nextBatch, 0 before the first heartbeat.
	decided int64             // The own offset.
	heard   time.Duration     // The own clock.
}

func (c *catchUp) overdue() bool { return c.throttled >= overdueLags*c.firstLag }

// rest applies the four conditions.
func (c *catchUp) rest() Rest {
	switch {
	case c.state != moving || c.speed <= 0 || c.overdue() || c.light > 0:
		return Unhelped
	case c.need <= 0:
		return noRests
	case c.stalled < c.update && c.lag > c.update:
		return longRests
	}
	return shortRests
}

// newCatchUp has the credit for a first try.
func newCatchUp(update int64, now time.Duration) catchUp {
	return catchUp{state: returned, update: update, started: now, speed: firstCredit * update, need: -update}
}

// restart follows a restart of the process. Its lag counts anew, but a try goes on with the credit that is
// left, and the wait after a failed try goes on too. Rests that were overdue have failed.
func (c *catchUp) restart(now time.Duration) {
	c.state = min(c.state, returned)
	if c.heard-c.started >= steadyRun {
		c.state = caughtUp
	}
	c.started = now
	if c.speed > 0 && c.throttled > 0 && c.overdue() {
		c.fail()
	}
	first := newCatchUp(c.update, now)
	c.speed, c.need = min(c.speed, first.speed), first.need
	c.next, c.stalled, c.throttled = 0, 0, 0
}

// fail ends a try, and puts the next one off.
func (c *catchUp) fail() {
	c.wait = min(max(2*c.wait, shortestWait), longestWait)
	c.speed = -c.wait
}

// loss is what the clients have lost while so many bytes were decided between rests. If the leader works
// more slowly than during the absence of the process, that takes a share of its link, which is lost too.
func (c *catchUp) loss(decided int64, rests Rest, passed time.Duration) int64 {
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
func (c *catchUp) count(delivered, decided int64, passed time.Duration, rested bool) {
	rests, tried := c.rest(), c.speed > 0
	c.speed += delivered
	if rested && rests > noRests {
		c.speed -= decided + c.loss(decided, rests, passed)*leastGain/perLoss
		c.throttled += decided
	}
	switch {
	case !tried && c.speed > 0: // Another try begins.
		c.speed += laterCredit * c.update
		c.need = -c.update // What it lacked during the wait would make all rests long.
	case tried && c.speed <= 0:
		c.fail()
	}
	c.stalled += decided
	if delivered > 0 {
		c.stalled = 0
	}
	c.speed = min(c.speed, mostAtOnce)
	c.need = min(max(c.need+decided*ampleDelivered/ampleDecided-delivered, -c.update), mostAtOnce)
	c.light = min(max(c.light+c.update/lightBeats-decided, -c.update), c.update)
}

// Restarted hears that a peer runs as a new incarnation.
func (t *Throttle) Restarted(p *Peer, now time.Duration) {
	p.catchUp.restart(now)
	t.Returned(p, now)
}

// Returned hears that a peer is in touch again. An unfinished catch-up goes on, because a process loses touch
// whenever it waits for its disk. What was decided in its absence says nothing about its speed.
func (t *Throttle) Returned(p *Peer, now time.Duration) {
	c, decided := &p.catchUp, t.offsets.last.bytes
	missed, away := decided-c.decided, now-c.heard
	if c.state == caughtUp {
		*c = newCatchUp(t.update, now)
	}
	c.missed += missed
	c.away += away
	c.decided, c.heard, c.near = decided, now, 0
}

// Heard takes a heartbeat for the Rest of a peer, after FollowPace and FollowTrend. A follower does so too,
// because it may lead next.
func (t *Throttle) Heard(p *Peer, h Heartbeat) {
	c, decided := &p.catchUp, t.offsets.last.bytes
	c.near++
	if p.trend.lag() >= nearBeats {
		c.near = 0
	}
	if c.state == caughtUp || t.hasCaughtUp(p, h) {
		*c = catchUp{decided: decided, heard: h.Now}
		return
	}
	reached := t.offsets.before(h.Next)
	if c.state == moving && h.Leads {
		c.count(reached-t.offsets.before(c.next), decided-c.decided, h.Now-c.heard, t.rested)
	}
	if h.Pulled || c.next != 0 && h.Next > c.next {
		c.state = moving
	}
	c.next, c.decided, c.heard = h.Next, decided, h.Now
	c.lag = decided - reached
	if c.throttled == 0 {
		c.firstLag = c.lag
	}
}

// hasCaughtUp reports whether a peer has caught up. Its fsyncs must have done so too, which its checkpoints
// show. Deliveries may be 16 MiB ahead of the disk, and a full load would never let that backlog shrink. The
// process would vote seconds late, and lose touch again and again.
//
// The heartbeats of a distant process are always out of date. It has caught up once it stays near.
func (t *Throttle) hasCaughtUp(p *Peer, h Heartbeat) bool {
	abreast := p.Pace() == Abreast && p.trend.lag() < goalBeats
	delivered := h.Next >= h.Goal || abreast || p.catchUp.near >= settleBeats
	unsynced := t.offsets.before(h.GoalDurable) - t.offsets.before(h.Durable)
	return delivered && unsynced <= t.update
}
