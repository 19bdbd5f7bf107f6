package tob

import (
	"paxon/omega"
	"paxon/process"
	"paxon/register"
)

// Pace says whether a process takes part in new instances. Readiness, changes of the members and the choice
// of a leader all go by it. A count of instances would not do: one long value can take seconds, and hundreds
// of short ones a millisecond. So a process has some heartbeats to deliver what another one has told of.
//
//	pace      is ready  leads  counts for an edit, or gets a vote
//	Abreast   yes       yes    yes
//	Trailing  yes       no     no
//	Behind    no        no     no
//
// A process judges itself for readiness and leadership, and the leader judges it for edits. Both need only
// the heartbeats that all releases send. A process leaves the lead only to one that is fit or has another
// leader, so it leads at any pace if no other can. A leader with cut links may reach a quorum only through a
// process that is Behind. It gives up the lead if the others have a quorum without both.
//
// The views of a Byzantine variant use no pace. There, a process that was frozen or cut off may stay ready
// for 40 heartbeats.
type Pace uint8

// The paces, from the slowest.
const (
	// Behind is a process that catches up. A quorum with it would wait for its backlog.
	Behind Pace = iota
	// Trailing is a process that gets each new instance, but later than others. It should not lead.
	Trailing
	// Abreast is a process that no quorum would wait for.
	Abreast
)

const (
	// goalBeats is how many heartbeats a process has to reach a goal. Each one is a round trip out of date.
	goalBeats = 4
	// trailBeats is for how many it may trail. The followers of a full uplink drift apart, because the leader
	// waits only for the quickest.
	trailBeats = 40
	// queuedWindows is by how many times the open instances a process may lag, and still take part. On a full
	// link a decision waits behind the later WRITEs, and a non-voter gets each value later still.
	queuedWindows = 4
)

// chase follows how quickly one process delivers what another one has. It takes the other's nextBatch as a
// goal, and counts the heartbeats until the process has reached that. A process is fed while a catch-up
// brings it old instances, which shows nothing about new ones. At each heartbeat the first row that fits
// applies:
//
//	the goal is   and the process                       its pace       the goal
//	reached       was timely, and is not fed            rises by one   is renewed
//	reached                                             stays          is renewed
//	open          is still timely                       stays          stays
//	open          may trail, is neither fed nor Behind  is Trailing    stays
//	open                                                is Behind      is renewed
//
// Timely means fewer than goalBeats heartbeats. A chase begins Behind, and its first heartbeat only takes a
// goal. So a process needs two goals to become Abreast. The chase of another process never lets it trail. A
// new configuration begins it anew, and so does Met if there is a pipe.
type chase struct {
	pace  Pace
	goal  register.Instance // What the other one had at an earlier heartbeat, 0 before the first.
	beats int               // The heartbeats since then, up to trailBeats.
}

// follow takes a regular heartbeat, by the table of chase.
func (c *chase) follow(next, goal register.Instance, fed, mayTrail bool) {
	if next < c.goal {
		c.beats = min(c.beats+1, trailBeats)
	}
	switch timely := c.beats < goalBeats; {
	case next >= c.goal:
		if timely && !fed && c.goal != 0 {
			c.pace = min(c.pace+1, Abreast)
		}
	case timely:
		return
	case mayTrail && !fed && c.pace != Behind:
		c.pace = Trailing
		return
	default:
		c.pace = Behind
	}
	c.goal, c.beats = goal, 0
}

// ownChase is the chase of this process after a peer. This process knows more of itself, so followOwnPace
// puts rules around the table of chase. They apply in this order:
//
//  1. It is Abreast if it has all that the peer has told of, and is not fed. A process that has led since
//     it took its goal needs only that goal. No other rule applies then.
//  2. The table applies. It may trail for trailBeats, or as long as full links explain its lag.
//  3. It is at least Trailing if it has delivered without being fed, and is near the peer.
//  4. It is at most Trailing if it has no room for the peer's next instance.
//
// Two events outside that function set the pace too. Met begins a new chase. And followPaces makes the
// process Abreast of each peer whose last word it has reached.
type ownChase struct {
	chase
	told register.Instance // The last nextBatch of the peer.
	had  register.Instance // The own one at that time.
	led  bool              // This process has led when it took the goal.
}

// Pace compares another process with this one, or this one with all that it hears. Without a pipe, only a
// leader with non-voters or a target follows another process. A process without a history calls itself
// Abreast.
func (t *TOB) Pace(p process.ID) Pace {
	if !t.hears(p) {
		return Behind
	}
	if p != t.self {
		return t.peer(p).chase.pace
	}
	pace := Abreast
	for _, q := range t.Configurations.All() {
		if t.hears(q) {
			pace = min(pace, t.paceBeside(q))
		}
	}
	return pace
}

// Trails reports whether this process is not Abreast of another one. It is omega.Hooks.Trails.
func (t *TOB) Trails(p process.ID) bool { return t.paceBeside(p) != Abreast }

func (t *TOB) paceBeside(p process.ID) Pace {
	if c := &t.peer(p).own.Value; c.goal != 0 {
		return c.pace
	}
	return Abreast
}

// hasAll reports whether this process lacks nothing of a peer's nextBatch. During a catch-up it cannot know,
// because heartbeats wait behind UPDATEs.
func (t *TOB) hasAll(told register.Instance) bool { return t.next >= told && !t.fed() }

// fed reports whether more UPDATEs are to come. The rest may never come once their sender is gone.
func (t *TOB) fed() bool {
	return t.catchUp.unfinished() && (t.catchUp.from == 0 || t.hears(t.catchUp.from))
}

// Met hears that this process and another one have got in touch. Either may have been away, so both must show
// their pace anew. It is omega.Hooks.Met.
func (t *TOB) Met(p process.ID, told omega.Progress) {
	o := t.peer(p)
	if t.pipe(p) != nil {
		o.chase, o.ground = chase{}, ground{}
		t.beginComeback(o)
	}
	o.own.Value = ownChase{}
	// A follower that counts votes may know the decisions of the leader's open instances first. A leader that
	// began Behind for that would lose the lead whenever such a follower connects.
	aheadOnlyByOpen := told.Next <= uint64(t.next)+uint64(len(t.open))
	if t.leader == t.self && aheadOnlyByOpen {
		o.own.Value.pace = Abreast
	}
	if t.delivers {
		t.followOwnPace(&o.own.Value, told)
	}
}

// followPaces follows a heartbeat, as far as its sender is believed. It advances two chases: that of this
// process after the sender, and that of the sender after this process.
func (t *TOB) followPaces(from process.ID, told omega.Progress) {
	o := t.peer(from)
	if o.early.heard { // Heartbeats are the clock of a chase, and one between two intervals is no tick.
		return
	}
	t.followOwnPace(&o.own.Value, told)
	// A peer may have sent its last heartbeat. Its chase would then keep this process Behind.
	for _, p := range t.Configurations.All() {
		if c := &t.peer(p).own.Value; c.goal != 0 && t.hasAll(c.told) {
			c.pace = Abreast
		}
	}
	if c := &t.Configurations.view.Value.latest; t.pipe(from) != nil {
		// No allowance reaches back before the latest configuration, which a new member must have.
		queued := min(t.next-min(t.next, max(c.From, 1)), register.Instance(queuedWindows*len(t.open)))
		o.chase.follow(o.next, t.next-queued, o.feed != nil, false)
		o.ground.follow(o.next, t.next, len(t.Configurations.All())-1)
		t.followComeback(o)
		t.switchThrottle()
	} else if t.leader == t.self && (c.Target != nil || c.Learners != nil) {
		// Without a pipe, only a change of the members asks for the sender's pace.
		o.chase.follow(o.next, t.next, false, false)
	}
}

// followOwnPace compares this process with a peer. A leader needs only what was decided before it led.
// Where followers count votes or propose, they may be quicker, and the leadership would go to and fro.
func (t *TOB) followOwnPace(c *ownChase, p omega.Progress) {
	told := register.Instance(p.Next)
	leads := t.leader == t.self
	ledSinceGoal := leads && c.led
	if t.hasAll(told) || ledSinceGoal && t.hasAll(c.goal) {
		*c = ownChase{pace: Abreast, goal: t.next, told: told, had: t.next, led: leads}
		return
	}
	fed := t.fed()
	delivered := c.goal != 0 && t.next > c.had // Since the last heartbeat of the peer.
	c.told = told
	c.had = t.next

	// While full links explain the lag, the process is late, but does not use up its trailBeats. The
	// allowance varies with the load. A count that ran on would make the process Behind at the first
	// heartbeat with few open instances, and its readiness would flap.
	allowance := t.queuedLag(p)
	if t.next+allowance >= told {
		c.beats = min(c.beats, goalBeats)
	}
	mayTrail := c.beats < trailBeats
	c.follow(t.next, told, fed, mayTrail)
	tookNewGoal := c.beats == 0
	if tookNewGoal {
		c.led = leads
	}

	// On a full link a process may never reach a goal in time. So it also ceases to be Behind if it delivers
	// without a feed, and is near the peer. This way back is stricter than the allowance, or the pace would
	// flap. The half is a choice, which TestAWrongSuspicionOnAFullLinkLeavesNoVoterBehind holds.
	near := t.next+allowance/2 >= told
	if delivered && !fed && near {
		c.pace = max(c.pace, Trailing)
	}
	if !t.hasRoomFor(told) { // It would reject the next WRITE, however quickly it pulls.
		c.pace = min(c.pace, Trailing)
	}
}

// queuedLag is the lag in instances that full links explain, given the open instances of a peer.
func (t *TOB) queuedLag(p omega.Progress) register.Instance {
	firstUnbegun := max(p.Highest+1, p.Next)
	open := firstUnbegun - p.Next
	open = min(open, t.Configurations.Window(t.next)) // A peer that lags itself knows of more.
	return register.Instance(queuedWindows * open)
}
