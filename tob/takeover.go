package tob

import (
	"paxon/omega"
	"paxon/process"
	"paxon/register"
)

// How the broadcast follows a change of leader without waiting for a heartbeat (Parts.Failover). The last
// decisions of the old leader may have reached only some processes, and will not come again. So a process
// pulls as soon as it knows that another one is ahead.

// early is the state of a peer's early heartbeats, those that it sends between two intervals. The rules that
// count heartbeats as a clock leave them out.
type early struct {
	heard  bool              // The last heartbeat was early.
	before register.Instance // While that is so: the nextBatch of the last regular one.
	urgent bool              // The leader has changed since the last regular one.
}

// regular follows a regular heartbeat, and returns the nextBatch of the one before it. Last is that of the
// last heartbeat of either kind.
func (e *early) regular(last register.Instance) register.Instance {
	if e.heard {
		last = e.before
	}
	*e = early{}
	return last
}

// HeardEarly is Heard for a heartbeat between two intervals. It makes this process pull only after a change
// of leader.
func (t *TOB) HeardEarly(from process.ID, p omega.Progress) {
	if t.Dismiss(from) {
		return
	}
	o := t.peer(from)
	if !o.early.heard {
		o.early.heard, o.early.before = true, o.next
	}
	o.next, o.durable = register.Instance(p.Next), register.Instance(p.Stable)
	t.recompose()
	t.learner.heard(from, 0, p)
	t.pullUrgently(from)
}

// takeOver follows a change of leader.
func (t *TOB) takeOver() {
	for _, p := range t.Configurations.All() {
		if p != t.self {
			t.peer(p).early.urgent = true
			t.pullUrgently(p)
		}
	}
}

// pullUrgently pulls from a process that is ahead, in the interval after a change of leader.
func (t *TOB) pullUrgently(from process.ID) {
	if o := t.peer(from); o.early.urgent && o.next > t.next && t.delivers && !t.copying.tableless &&
		t.hurriesTo(from) {
		t.pull(from)
	}
}

// Expects reports whether this process waits for a decision. A message that it has broadcast is not
// delivered yet, or an instance that has begun. A process that lacks what its leader has dropped waits for a
// snapshot instead, and a quicker leader would not help it.
func (t *TOB) Expects() bool {
	if o := t.peers[t.leader]; o != nil && o.first > t.next {
		return false
	}
	return t.pool.Own.Messages > 0 || t.delivers && max(t.highest, t.Consensus.Highest()) >= t.next
}
