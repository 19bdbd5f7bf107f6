package project

import "paxon/process"

// These episodes aim at what a process keeps: its log, its unfinished writes, and the state of a lost bid.

// sides draws two quorums that share one process. Each has another member that is to lead.
func (d director) sides() (a, b, between process.ID, ours, theirs group) {
	between = d.anyone()
	a = d.one(d.all &^ only(between))
	ours = d.fill(only(a)|only(between), d.majority, 0)
	return a, d.one(d.all &^ ours), between, ours, d.all&^ours | only(between)
}

// overwrite replaces the long tail of a former leader by a short one, and restarts that process.
func (d director) overwrite() {
	a, b, between, ours, theirs := d.sides()
	d.show(between, noCue, scene{with: d.all})
	d.show(between, onDelivery, scene{with: only(between), requests: 4, victims: only(between)})
	d.show(a, noCue, scene{with: d.all &^ only(between)})
	d.show(a, onDelivery, scene{with: ours, requests: 1, victims: only(between)})
	d.show(b, onDelivery, scene{with: theirs, requests: 1})
}

// hole lets a proposal reach a quorum, while the one before it reaches nobody.
func (d director) hole() {
	a, b, _, ours, theirs := d.sides()
	d.show(a, noCue, scene{with: d.all})
	d.show(a, onDelivery, scene{with: only(a), requests: 1})
	d.show(a, onAnswer, scene{with: ours, requests: 2})
	d.show(b, noCue, scene{with: theirs, requests: 2, keeps: true})
	d.show(b, noCue, scene{with: d.all, resumes: true})
}

// stall lets the protocol go on beside a disk that finishes no write, and then restarts its process. That is
// a follower, or a leader that tries again.
func (d director) stall() {
	a, b, between, ours, theirs := d.sides()
	d.show(a, noCue, scene{with: d.all})
	if slow := only(between); d.oneIn(3) {
		d.show(a, onDelivery, scene{with: ours, requests: 1, stalled: slow, victims: slow})
	} else {
		d.show(between, onLead, scene{with: d.all, stalled: slow})
		d.show(between, onAnswer, scene{with: only(b) | slow, requests: 1, stalled: slow, victims: slow})
		d.show(between, onDelivery, scene{with: ours, requests: 1})
		theirs = d.all &^ slow
	}
	d.show(b, onDelivery, scene{with: theirs, requests: 1})
}

// rerun is a duel in which each side bids twice. The process in between answers a's first bid, and b's
// second one.
func (d director) rerun() {
	a, b, between, ours, theirs := d.sides()
	stalled := only(between)
	if d.processes > 3 && !d.oneIn(4) {
		stalled = 0
	}
	d.show(between, noCue, scene{with: d.all})
	for range 2 {
		d.show(a, onBid, scene{with: only(a) | only(between), stalled: stalled})
	}
	for range 2 {
		d.show(b, onBid, scene{with: theirs, stalled: stalled})
	}
	d.show(b, onDelivery, scene{with: theirs, keeps: true, requests: 1})
	d.show(a, onDelivery, scene{with: ours, resumes: true, requests: 1})
}
