package tob

import (
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/tob/internal/lag"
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
type Pace = lag.Pace

// The paces, from the slowest.
const (
	// Behind is a process that catches up. A quorum with it would wait for its backlog.
	Behind = lag.Behind
	// Trailing is a process that gets each new instance, but later than others. It should not lead.
	Trailing = lag.Trailing
	// Abreast is a process that no quorum would wait for.
	Abreast = lag.Abreast
)

// queuedWindows is by how many times the open instances a process may lag, and still take part. On a full
// link a decision waits behind the later WRITEs, and a non-voter gets each value later still.
const queuedWindows = 4

// Pace compares another process with this one, or this one with all that it hears. Without a pipe, only a
// leader with non-voters or a target follows another process. A process without a history calls itself
// Abreast.
func (t *TOB) Pace(p process.ID) Pace {
	if !t.hears(p) {
		return Behind
	}
	if p != t.self {
		return t.peer(p).lag.Pace()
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

func (t *TOB) paceBeside(p process.ID) Pace { return t.peer(p).own.Value.Pace() }

// Lag reports by how many heartbeats another process lags, up to 512. The process loses ground if its last
// heartbeat has shown deliveries, and a lag that has grown. Without a pipe, both results are zero.
func (t *TOB) Lag(p process.ID) (beats int, losesGround bool) {
	if o := t.peers[p]; o != nil {
		return o.lag.Lag()
	}
	return 0, false
}

// fed reports whether more UPDATEs are to come. The rest may never come once their sender is gone.
func (t *TOB) fed() bool {
	return t.catchUp.unfinished() && (t.catchUp.from == 0 || t.hears(t.catchUp.from))
}

// Met hears that this process and another one have got in touch. Either may have been away, so both must show
// their pace anew. It is omega.Hooks.Met.
func (t *TOB) Met(p process.ID, told omega.Progress) {
	o := t.peer(p)
	if t.pipe(p) != nil {
		o.lag.Reset()
		if t.throttles() {
			t.throttle.Returned(&o.lag, t.Pacing.Now())
		}
	}
	o.own.Value = lag.NewOwn(Behind)
	// A follower that counts votes may know the decisions of the leader's open instances first. A leader that
	// began Behind for that would lose the lead whenever such a follower connects.
	aheadOnlyByOpen := told.Next <= uint64(t.next)+uint64(len(t.open))
	if t.leader == t.self && aheadOnlyByOpen {
		o.own.Value = lag.NewOwn(Abreast)
	}
	if t.delivers {
		t.followOwnPace(o, told)
	}
}

// followPaces follows a heartbeat, as far as its sender is believed. It judges this process beside the
// sender, and the sender beside this process.
func (t *TOB) followPaces(from process.ID, told omega.Progress) {
	o := t.peer(from)
	if o.early.heard { // Heartbeats are the clock of a lag, and one between two intervals is no tick.
		return
	}
	t.followOwnPace(o, told)
	if !t.fed() {
		for _, p := range t.Configurations.All() {
			t.peer(p).own.Value.Reach(t.next)
		}
	}
	h := lag.Heartbeat{Next: o.next, Goal: t.next, Leads: t.leader == t.self}
	if c := &t.Configurations.view.Value.latest; t.pipe(from) != nil {
		// No allowance reaches back before the latest configuration, which a new member must have.
		h.Allowance = min(t.next-min(t.next, max(c.From, 1)), register.Instance(queuedWindows*len(t.open)))
		h.Fed = o.feed != nil
		o.lag.FollowPace(h)
		o.lag.FollowTrend(h, len(t.Configurations.All())-1)
		t.followCatchUp(o, h)
	} else if h.Leads && (c.Target != nil || c.Learners != nil) {
		// Without a pipe, only a change of the members asks for the sender's pace.
		o.lag.FollowPace(h)
	}
}

// followOwnPace compares this process with a peer. Full links explain a lag by the peer's open instances.
func (t *TOB) followOwnPace(o *peer, p omega.Progress) {
	firstUnbegun := max(p.Highest+1, p.Next)
	open := firstUnbegun - p.Next
	open = min(open, t.Configurations.Window(t.next)) // A peer that lags itself knows of more.
	h := lag.Heartbeat{
		Next: t.next, Goal: register.Instance(p.Next), Allowance: register.Instance(queuedWindows * open),
		Fed: t.fed(), Leads: t.leader == t.self,
	}
	o.own.Value.Heard(h, t.hasRoomFor(h.Goal))
}
