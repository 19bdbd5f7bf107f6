package project

import "paxon/process"

// contest draws the turns in which some processes compete for one slot. The quorum of a is ours, and that of
// b is theirs. The two share only the process in between.
type contest struct {
	director
	a, b, between process.ID
	ours, theirs  group
}

// contests adds the turns of a run, with each kind of contest. An outage restarts all processes at the
// last delivery.
func (p *planner) contests(stage int, outage bool) {
	d := p.director(stage)
	kinds := []func(contest){
		contest.race, contest.handOver, contest.rivalValues, contest.latePromises, contest.lateAcceptances,
		contest.lateProposal, contest.minority, contest.secondLife, contest.scramble,
		contest.race, contest.secondLife, // These have the most variations.
	}
	for _, n := range p.Perm(len(kinds)) {
		c := contest{director: d}
		c.a, c.b, c.between, c.ours, c.theirs = d.sides()
		c.turn(c.a, noCue, scene{})
		kinds[n](c)
	}
	if c, who := (contest{director: d}), p.anyone(); outage {
		c.turn(who, noCue, scene{})
		c.turn(who, onLead, scene{with: d.all})
		c.turn(who, onDelivery, scene{with: c.quorum(only(who), 0), victims: d.all})
	}
}

func (c contest) turn(who process.ID, phase cue, s scene) {
	s.with |= only(who)
	s.cuts = c.cuts
	c.add(move{act: contend, who: who, cue: phase, scene: s})
}

// decide takes a process through both phases.
func (c contest) decide(who process.ID, with group) {
	c.turn(who, onLead, scene{with: with})
	c.turn(who, onDelivery, scene{with: with})
}

// raise lets a process bid in vain, so that its ballot grows.
func (c contest) raise(who process.ID) {
	for range 1 + c.IntN(3) {
		c.turn(who, onBid, scene{})
	}
}

// quorum fills a group up to a majority. It takes the members of another group first.
func (c contest) quorum(g, first group) group { return c.fill(g, c.majority, first) }

// faulty is a scene after which a process may restart. Its disk may finish no write before that.
func (c contest) faulty(with group, p process.ID) scene {
	s := scene{with: with, victims: c.victim(only(p))}
	if c.oneIn(3) {
		s.stalled = s.victims
	}
	return s
}

// race gives both sides their promises before any proposal arrives. The process in between must keep the
// second promise.
func (c contest) race() {
	c.turn(c.a, onLead, scene{with: c.ours})
	c.turn(c.b, onLead, c.faulty(c.theirs, c.between))
	if c.oneIn(4) {
		c.turn(c.b, onDelivery, c.faulty(c.theirs, c.between))
	}
	c.turn(c.a, onDelivery, scene{with: c.ours})
	c.turn(c.b, onDelivery, scene{with: c.theirs})
}

// handOver lets b find a chosen value at only one process, which may be its proposer.
func (c contest) handOver() {
	who := c.a
	if c.oneIn(3) {
		who = c.between
	}
	c.turn(who, onLead, scene{with: c.ours})
	c.turn(who, onDelivery, c.faulty(c.ours, c.between))
	if c.oneIn(3) { // A later promise must not erase the value.
		c.raise(c.b)
		c.turn(c.b, onBid, scene{with: c.theirs, deaf: true, victims: c.victim(only(c.between))})
	}
	c.decide(c.b, c.theirs)
}

// rivalValues lets a quorum report both a chosen value and an older one.
func (c contest) rivalValues() {
	c.turn(c.a, onLead, scene{with: c.ours})
	c.turn(c.a, onDelivery, scene{with: c.ours &^ only(c.between)})
	c.turn(c.b, onLead, scene{with: c.theirs})
	c.turn(c.b, onDelivery, scene{with: c.theirs, victims: c.victim(only(c.one(c.ours)))})
	c.decide(c.one(c.ours), c.ours)
}

// latePromises gives a the answers to a bid when the other side has decided, and a has bid again.
func (c contest) latePromises() {
	restarts := c.victim(only(c.a))
	if c.oneIn(2) {
		restarts = 0
	}
	c.turn(c.a, onBid, scene{with: c.ours, deaf: true, victims: restarts})
	c.decide(c.b, c.theirs)
	c.raise(c.a)
	c.turn(c.a, onAnswer, scene{with: c.ours})
	c.turn(c.a, onDelivery, scene{with: c.ours})
}

// lateAcceptances gives a the answers to an earlier proposal, of this slot or the one before. Its present
// proposal reaches only a minority.
func (c contest) lateAcceptances() {
	few := c.fill(only(c.a), c.majority-1, c.ours&^only(c.between))
	c.turn(c.a, onLead, scene{with: c.ours})
	if few == only(c.a) || c.oneIn(3) {
		c.turn(c.a, onDelivery, scene{with: c.all, echoes: true})
		c.turn(c.a, onLead, scene{with: c.ours})
	} else {
		c.turn(c.a, onDelivery, scene{with: few, deaf: !c.oneIn(3)})
		c.turn(c.b, onLead, scene{with: c.theirs})
		few = only(c.a) | only(c.b)
		c.turn(c.a, onLead, scene{with: few | only(c.between)})
		c.turn(c.a, onDelivery, scene{with: few})
	}
	c.turn(c.a, onAnswer, scene{with: c.all})
	c.decide(c.between, c.all&^few)
}

// lateProposal has the process in between miss b's bid. It gets b's proposal, and then the older one of a.
func (c contest) lateProposal() {
	voters := c.quorum(only(c.b), c.all&^only(c.a)&^only(c.between))
	first := scene{with: c.quorum(only(c.a), 0), keeps: true}
	if c.processes == 3 { // Then b needs the promise of a, which must not report a value.
		voters, first.victims = c.all&^only(c.between), only(c.a)
	}
	c.turn(c.a, onLead, first)
	c.turn(c.b, onLead, scene{with: voters})
	c.turn(c.b, onDelivery, scene{with: c.theirs, victims: c.victim(only(c.between))})
	c.turn(c.a, onDelivery, scene{with: c.ours, strays: c.ours})
	c.decide(c.one(c.ours), c.ours)
}

// minority lets too few processes answer in one phase, each of them twice.
func (c contest) minority() {
	few := scene{with: c.ours &^ only(c.between), doubles: true}
	if c.oneIn(2) {
		c.turn(c.a, onLead, scene{with: c.ours})
		c.turn(c.a, onDelivery, few)
		c.decide(c.b, c.theirs)
		return
	}
	if c.processes > 3 { // This promise must not count for a later bid.
		c.turn(c.a, onBid, scene{with: only(c.between)})
	}
	c.decide(c.b, c.theirs)
	c.raise(c.a)
	c.turn(c.a, onBid, few)
	c.turn(c.a, onDelivery, scene{with: c.ours})
}

// secondLife lets a propose in two lives. It must not use one ballot for both values. Each life is young, so
// a counter that is not stored has the same value in both, unless an answer shows the old ballot.
func (c contest) secondLife() {
	a := only(c.a)
	first := scene{with: c.all, echoes: true, victims: a}
	if c.oneIn(4) {
		first.with = c.all&^c.ours | a
	}
	if c.oneIn(2) {
		first.stalled = a
	}
	c.turn(c.a, onAnswer, scene{victims: a})
	c.turn(c.a, onLead, first)
	c.turn(c.a, onAnswer, scene{with: c.all, deaf: true}) // It keeps the promises that are still under way.
	c.turn(c.a, onDelivery, scene{with: c.theirs &^ only(c.between), deaf: true})
	if c.oneIn(2) { // An acceptor may refuse to promise one ballot twice.
		c.turn(c.a, onBid, scene{})
		c.turn(c.a, onAnswer, scene{with: c.all})
	} else {
		c.turn(c.a, onLead, scene{with: c.ours})
	}
	c.turn(c.a, onDelivery, scene{with: c.ours})
	if c.oneIn(2) {
		c.turn(c.a, onDelivery, scene{with: c.ours, strays: c.ours})
	}
	c.decide(c.one(c.theirs), c.theirs)
}

// scramble lets both sides leave a value with a minority. Two more bids follow, with any quorums.
func (c contest) scramble() {
	c.turn(c.a, onLead, scene{with: c.ours, keeps: true})
	c.turn(c.a, onDelivery, scene{with: c.ours &^ only(c.between)})
	c.turn(c.b, onLead, scene{with: c.theirs, keeps: true})
	third := c.one(c.ours)
	knows := c.quorum(only(third), c.all&^only(c.b))
	c.turn(third, onLead, scene{with: c.quorum(only(third), c.ours)})
	shared := c.one(knows &^ only(third))
	c.turn(third, onDelivery, c.faulty(knows, shared))
	rest := c.all&^knows | only(shared)
	if c.oneIn(2) {
		c.turn(c.b, onDelivery, scene{with: rest, strays: rest})
	}
	c.decide(c.one(rest), rest)
}
