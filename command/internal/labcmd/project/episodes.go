package project

import (
	"math/bits"

	"paxon/process"
)

func (g group) size() int { return bits.OnesCount8(uint8(g)) }

// director draws scenes. A log is safe because any two quorums share a process, and because that process
// remembers. So successive groups share as little as they can, and the faults hit the process in between.
type director struct {
	*planner
	all      group
	majority int
	cuts     bool
	free     bool
	restarts int // So many episodes in twelve have a restart.
}

func (p *planner) director(stage int) director {
	d := director{planner: p, all: 1<<(p.processes+1) - 2, majority: p.processes/2 + 1, restarts: 8}
	if d.free = p.oneIn(8); stage == partitioned {
		d.cuts, d.restarts = true, 3
	}
	return d
}

// episodes adds the scenes of a run. An outage restarts all processes at the last delivery.
func (p *planner) episodes(stage int, outage bool) {
	d := p.director(stage)
	for p.requests = 1; p.requests < 38; { // The driver makes the first one. An episode has at most ten.
		d.show(p.anyone(), noCue, scene{with: d.all, free: true, clears: true})
		switch n := p.IntN(12); {
		case n >= 8:
			[]func(){d.overwrite, d.hole, d.stall, d.rerun}[n-8]()
		case n == 0:
			d.retry()
		case n < 4 && p.processes == 3 || n == 1 && p.oneIn(2):
			d.duel()
		case n < 3 && p.oneIn(2):
			d.bystander()
		case n < 5 && p.processes > 3:
			d.comeback()
		default:
			d.relay()
		}
	}
	if outage {
		d.show(p.anyone(), noCue, scene{with: d.all, free: true, clears: true})
		d.show(p.anyone(), onDelivery, scene{with: d.all, requests: 1, victims: d.all})
	}
}

func (p *planner) oneIn(n int) bool { return p.IntN(n) == 0 }

func (d director) show(who process.ID, until cue, s scene) {
	s.cuts, s.free = d.cuts, s.free || d.free
	d.requests += s.requests
	d.add(move{act: direct, who: who, cue: until, scene: s})
}

// one draws a member of a group, which must have one.
func (d director) one(of group) process.ID {
	for {
		if p := d.anyone(); of.has(p) {
			return p
		}
	}
}

// fill adds processes to a group until it has a size. It takes those of another group first.
func (d director) fill(g group, size int, first group) group {
	for g.size() < size {
		if first&^g == 0 {
			first = d.all
		}
		g |= only(d.one(first &^ g))
	}
	return g
}

// victim is a group that restarts, or none.
func (d director) victim(g group) group {
	if d.IntN(12) < d.restarts {
		return g
	}
	return 0
}

// duel has two processes lead at once. Their quorums share one process, which hears them in turns.
func (d director) duel() {
	a, b, between, ours, theirs := d.sides()
	lags, victim := d.oneIn(3), d.victim(only(between))
	switch {
	case lags: // The process in between lacks an entry.
		d.show(a, noCue, scene{with: d.all})
		d.show(a, onDelivery, scene{with: only(a), requests: 1, victims: only(a)})
		d.show(b, onBid, scene{with: only(b)})
	case d.oneIn(3): // The second is an old leader.
		d.show(b, noCue, scene{with: d.all})
	default: // With pre-vote, a term rises only when a quorum answers that knows no leader.
		d.show(between, noCue, scene{with: d.all, victims: d.all})
		d.show(b, onWrite, scene{with: theirs})
	}
	if lags == d.oneIn(4) {
		d.show(a, onLead, scene{with: ours, keeps: true, victims: victim})
	} else {
		d.show(a, onLead, scene{with: ours, keeps: true})
		d.show(a, onAnswer, scene{with: ours, keeps: true, victims: victim})
	}
	d.show(b, onDelivery, scene{with: theirs, keeps: true, resumes: true, requests: 1})
	d.show(a, onDelivery, scene{with: ours, resumes: true, requests: 1})
}

// bystander has a process miss an election. It then hears the new leader, and after that the old one.
func (d director) bystander() {
	a := d.anyone()
	voters := d.fill(0, d.majority, d.all&^only(a))
	b, between := d.one(voters), only(d.one(d.all&^voters&^only(a)))
	ours := d.fill(only(b)|between, d.majority, voters)
	d.show(a, noCue, scene{with: d.all})
	d.show(b, onLead, scene{with: voters})
	d.show(b, onDelivery, scene{with: ours, requests: 1, victims: d.victim(between)})
	d.show(a, onDelivery, scene{with: d.all&^ours | between, requests: 1})
}

// retry holds the answers to a bid back until the others have gone on, and the process has made its next bid.
func (d director) retry() {
	a := d.anyone()
	b := d.one(d.all &^ only(a))
	voters := d.fill(only(a), d.majority, d.all&^only(b))
	d.show(b, noCue, scene{with: d.all})
	d.show(a, onBid, scene{with: only(a)})
	d.show(a, onAnswer, scene{with: voters, deaf: true, keeps: true})
	d.show(b, onDelivery, scene{with: d.all &^ only(a), requests: 1, keeps: true})
	d.show(a, onBid, scene{with: only(a), victims: d.victim(only(a))})
	d.show(a, onDelivery, scene{with: voters, resumes: true, requests: 1})
}

// comeback has a process lead twice, each time with another minority. In its second turn it remembers the
// answers of the first, or gets them late.
func (d director) comeback() {
	a := d.anyone()
	few := d.fill(only(a), d.majority-1, 0)
	rest := d.all &^ few
	b := d.one(rest)
	others, deaf := d.fill(only(a), d.majority-1, only(b)), !d.oneIn(3)
	d.show(a, noCue, scene{with: d.all})
	d.show(a, onDelivery, scene{with: few, requests: 4, deaf: deaf, keeps: deaf})
	d.show(b, onLead, scene{with: rest})
	d.show(b, noCue, scene{with: only(a) | only(b) | rest*group(d.IntN(4)/3), requests: 1})
	d.show(a, onBid, scene{with: only(a)})
	d.show(a, onLead, scene{with: rest | only(a)})
	d.show(a, onDelivery, scene{with: others, requests: 1})
	if deaf {
		d.show(a, onDelivery, scene{with: others, strays: only(a)})
	}
	d.show(d.one(rest&^others), onDelivery, scene{with: d.all &^ others, requests: 1})
}

// relay passes the lead on several times. Each leader is cut off when it is elected, or has just delivered.
func (d director) relay() {
	var knows, between group // Who has heard the last leader, and who of them will hear the next.
	var leaders []process.ID
	for n := range 5 {
		voters := d.fill(d.all&^knows|between, d.majority, 0)
		if n == 0 || d.oneIn(6) {
			voters = d.fill(0, d.majority, 0)
		}
		who := d.one(voters)
		if n > 1 && voters.has(leaders[n-2]) && !d.oneIn(3) {
			who = leaders[n-2]
		}
		leaders = append(leaders, who)
		if n > 0 && d.oneIn(2*(6-d.processes)) { // A minority must not suffice.
			d.show(who, onLead, scene{with: d.fill(only(who), d.majority-1, d.all&^knows), doubles: true})
		}
		strays := []group{0, voters, between, between}[d.IntN(4)]
		d.show(who, onLead, scene{with: voters, strays: strays, keeps: true})
		s := scene{requests: 1, keeps: true, echoes: d.oneIn(2)}
		if between = 0; n < 4 && d.oneIn(2) {
			s.with, s.doubles = d.fill(only(who), 1+d.IntN(d.majority-1), 0), d.oneIn(3)
			s.requests += d.IntN(3) / 2
		} else {
			between = only(d.one([]group{voters, d.all &^ voters}[d.IntN(2)]))
			if d.oneIn(4) {
				between = only(who)
			}
			s.with, s.victims = d.fill(only(who)|between, d.majority, voters), d.victim(between)
		}
		if d.oneIn(4) {
			s.strays = s.with
		}
		d.show(who, onDelivery, s)
		knows = s.with
	}
}
