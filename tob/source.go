package tob

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
)

// This file chooses the source of a feed (feed.go). A missing instance may still wait in a full link. The
// heartbeats of other processes overtake it there. So a process pulls only while it delivers nothing, and no
// useful bytes arrive. The leader is the preferred source, because only its WRITEs can follow its UPDATEs.
// A member leaves another feed for it at once. A newcomer first takes the UPDATEs that are in flight. Where
// followers pass WRITEs on, Parts.Upstream takes the place of the leader.

// source is the process that this one has asked, if that one has what it lacks. Otherwise it is 0.
func (t *TOB) source() process.ID {
	if p := t.catchUp.source(); p != 0 && t.has(p) {
		return p
	}
	return 0
}

// known are the processes that this one has heard of. A newcomer has no configuration with them yet.
func (t *TOB) known() []process.ID { return slices.Sorted(maps.Keys(t.peers)) }

// has reports whether a process has the instance that this one has to deliver next, as far as it has told.
func (t *TOB) has(p process.ID) bool { return t.peer(p).next > t.next && !t.dropped(p) }

// feeder is the process that the WRITEs come from, if this one would pull from it. Otherwise it is 0.
func (t *TOB) feeder() process.ID {
	l, _ := t.Leader.Leader()
	if t.Upstream != nil && l != 0 && l != t.self {
		l = t.Upstream(l)
	}
	if l != 0 && l != t.catchUp.stall.deaf && t.pipe(l) != nil && t.peer(l).next > 0 && !t.dropped(l) {
		return l
	}
	return 0
}

// drains reports whether this process lets the feed of a follower run dry before it turns to the leader. The
// UPDATEs in flight would come twice. A member accepts that, because a quorum may wait for it. But an
// upstream may change several times during one UPDATE, so the first UPDATE is then awaited.
func (t *TOB) drains() bool {
	source, feeder := t.source(), t.feeder()
	patient := t.outside() || t.Upstream != nil && t.catchUp.stage == pulling
	return source != 0 && feeder != 0 && source != feeder && t.has(feeder) && patient
}

// Arriving hears that bytes of a long packet have come from a process.
func (t *TOB) Arriving(from process.ID) {
	if s, listens := t.Sequencer.(process.Listener); listens {
		s.Arriving(from)
	}
	source := t.source()
	if from != source && from != t.leader && t.leader != t.self {
		t.catchUp.stall.unheard = from
	}
	mayWrite := from == t.leader || t.Upstream != nil // The first WRITE of a new upstream is not whole yet.
	if from != source && (source != 0 || !mayWrite && t.has(from)) {
		return
	}
	for _, p := range t.known() {
		if p != from {
			t.peer(p).stall.Arriving()
		}
	}
}

// heardThroughPipe follows a regular heartbeat. The sender's previous one had before as its Next.
func (t *TOB) heardThroughPipe(from process.ID, before register.Instance) {
	o := t.peer(from)
	t.followFeed(o)
	if from == t.catchUp.stall.unheard {
		t.catchUp.stall.unheard = 0
	}
	if t.catchUp.stage == starting && (before > 0 || t.heardAll()) {
		t.catchUp.stage = following
		l := t.feeder()
		if l != 0 && t.has(l) && t.catchUp.stall.unheard == 0 && t.delivers && !t.copying.tableless {
			t.pull(l)
		}
	}
	if t.catchUp.stall.at != t.next || t.deliverable() {
		t.catchUp.stall.at, t.catchUp.stall.unheard = t.next, 0
		for _, p := range t.known() {
			t.peers[p].stall.End()
		}
	}
	switch {
	case o.next <= t.next:
		o.stall.End()
		if from == t.catchUp.source() {
			t.catchUp.leaveSource()
		}
	case t.Pacing != nil:
		o.stall.CountAt(t.Pacing.Now())
	default:
		o.stall.Count()
	}
}

// deliverable reports whether the end of this turn will deliver an instance.
func (t *TOB) deliverable() bool {
	d, ok := t.awaiting[t.next]
	if ok && !d.known {
		_, ok = t.Consensus.Accepted(t.next, d.round)
	}
	return ok
}

// heardAll reports whether each other process has told how far it is.
func (t *TOB) heardAll() bool {
	unheard := func(p process.ID) bool { return p != t.self && t.peer(p).next == 0 }
	return !slices.ContainsFunc(t.Configurations.All(), unheard)
}

// leaderUnheard reports whether a process that has sent no heartbeat yet may lead. It may still be dialling.
func (t *TOB) leaderUnheard() bool {
	l, _ := t.Leader.Leader()
	return l != t.self && (l == 0 || t.peer(l).next == 0) && !t.heardAll()
}

// chooseSource follows the heartbeat of a process that is ahead, through a pipe. That process becomes the
// source if it is a better one, or if this process has waited long enough for any other.
func (t *TOB) chooseSource(from process.ID) {
	source := t.source()
	feeder := t.feeder()
	switch {
	case from == source:
		t.repeatPull(source)
	case t.isBetterSource(from, source, feeder):
		t.changeSource(from)
	case t.hasWaitedInVain(from, source, feeder):
		if source != 0 && source == feeder {
			t.catchUp.stall.deaf = feeder // It has not answered, so it is no longer preferred.
		}
		t.changeSource(from)
	}
}

// repeatPull asks the source again if its feed stands still, because the PULL or an UPDATE may be lost. A
// feed that is meant to run dry gets more time, so that the feeder can take over first.
func (t *TOB) repeatPull(source process.ID) {
	stall := &t.peer(source).stall
	if stall.Missing() && !t.drains() || stall.Overdue() {
		t.Net.Send(source, Pull{t.next})
	}
}

// isBetterSource reports whether a process that is ahead gets a PULL before the instance is overdue. The
// first case that fits decides.
func (t *TOB) isBetterSource(ahead, source, feeder process.ID) bool {
	stall := &t.peer(ahead).stall
	lastAsked := t.catchUp.from
	switch {
	case ahead == feeder && source != 0 && !t.drains():
		return true // The WRITEs of the feeder would double the rest of the present feed.
	case lastAsked != 0 && t.dropped(lastAsked) && !t.dropped(ahead):
		return true // The process that was asked cannot help, and this one can.
	case !stall.Overdue() && source == 0 && t.mayBePassed():
		return false // A follower may still pass the WRITE on.
	case !stall.Missing():
		return false // The instance may still be in flight.
	case ahead == feeder:
		return true // It is the preferred source.
	}
	// Any process will do if none is asked, and no feeder is known or about to be heard.
	return feeder == 0 && source == 0 && !t.leaderUnheard()
}

// hasWaitedInVain reports whether nothing useful has arrived for so long that any process that is ahead gets
// a PULL.
func (t *TOB) hasWaitedInVain(ahead, source, feeder process.ID) bool {
	if !t.peer(ahead).stall.Overdue() {
		return false
	}
	writeMayCome := source == 0 && t.awaitsUpstream(feeder, ahead)
	return !writeMayCome
}

// changeSource pulls from a process, and gives it the full time to answer.
func (t *TOB) changeSource(to process.ID) {
	t.pull(to)
	for _, p := range t.known() {
		t.peers[p].stall.Renew()
	}
}

// awaitsUpstream reports whether the next WRITE may still be on its way to a follower that passes it on.
func (t *TOB) awaitsUpstream(feeder, ahead process.ID) bool {
	return t.Upstream != nil && feeder != 0 && feeder != t.leader && !t.has(feeder) &&
		t.peer(ahead).stall.Within(len(t.Configurations.All())-2)
}

// mayBePassed reports whether the next WRITE may wait in the link from a former upstream. The heartbeats of
// that process then wait behind it.
func (t *TOB) mayBePassed() bool {
	lacks := func(p process.ID) bool { return p != t.self && t.hears(p) && !t.has(p) }
	return t.Upstream != nil && slices.ContainsFunc(t.Configurations.All(), lacks)
}

// pullRest follows an UPDATE that has helped, and whose sender has more.
func (t *TOB) pullRest(from process.ID) {
	switch feeder := t.feeder(); {
	case feeder == 0 || feeder == from:
		t.pull(from)
	case feeder == t.catchUp.source(): // Its feed is under way, and its heartbeats wait behind it.
	case t.drains(): // The leader gets a PULL once no more bytes arrive.
	case t.has(feeder):
		t.pull(feeder)
	default:
		t.pull(from)
	}
}

// hurriesTo reports whether a change of leader is a reason to pull from a process at once. It is none while
// this process starts and may not know the leader yet, while it delivers, or if the leader or its source has
// what it lacks. After a feed of the leader, the rest still waits in that link.
func (t *TOB) hurriesTo(p process.ID) bool {
	feeder := t.feeder()
	first := t.source() == 0 || t.leader == t.self
	queued := t.catchUp.from == feeder && t.paceBeside(p) == Behind
	informed := t.catchUp.stage != starting && t.catchUp.stall.unheard == 0
	return t.pipe(p) == nil || informed && !t.deliverable() && !t.drains() &&
		(p == feeder || first && (feeder == 0 || !t.has(feeder) && !queued))
}
