package project

import (
	"slices"

	"paxon/internal/tooling/lockstep"
	"paxon/process"
	"paxon/sim"
)

// role is what a message is to a program that proposes on demand.
type role int

const (
	remark role = iota // An answer, a decision, a heartbeat, or a proposal that a timer repeats.
	bid
	proposal
)

// post follows the messages of a program that proposes on demand.
type post struct {
	*phases
	seen      int    // Of the steps.
	roles     []role // By sim.Coming.Message − 1.
	proposers [mostProcesses + 1]proposer
}

// proposer is what one process has sent to others.
type proposer struct {
	bids, proposals int    // A repeated bid does not count.
	lastBid         string // In its present life.
	lastBidAt       uint64 // As sim.Coming.Message.
	wonAt           uint64 // The bid before the latest proposal.
}

// read notes the messages of the new steps.
func (o *post) read(steps []lockstep.Step) {
	for _, s := range steps[o.seen:] {
		p := &o.proposers[s.Process]
		if s.Event.Kind == lockstep.Start {
			p.lastBid = ""
		}
		for _, l := range s.Answer.Send {
			r := o.roleOf(s, l)
			o.roles = append(o.roles, r)
			switch {
			case r == proposal:
				p.proposals++
				p.wonAt = p.lastBidAt
			case r == bid && string(l.Body) != p.lastBid:
				p.bids++
				p.lastBid, p.lastBidAt = string(l.Body), uint64(len(o.roles))
			}
		}
	}
	o.seen = len(steps)
}

func (f *phases) roleOf(s lockstep.Step, l lockstep.Letter) role {
	switch kind := kindOf(l.Body); {
	case l.To == s.Process:
	case slices.Contains(f.proposals, kind) && s.Event.Kind != lockstep.Timer:
		return proposal
	case slices.Contains(f.bids, kind):
		return bid
	}
	return remark
}

// mostBids is how often a process may try to outbid the others in one turn.
const mostBids = 4

// turn is a scene in which move.who carries out one phase with its group. Proposals wait for a later turn,
// and news of a decision is lost. So the next process contests the same slot. The cue names the phase:
//
//	onBid       The process bids once.
//	onLead      It bids until it proposes. A victim crashes at once then, before it has accepted its value.
//	onDelivery  Its latest proposal arrives.
//	onAnswer    The answers arrive that earlier turns have kept.
//	noCue       All processes catch up, without faults.
//
// Echoes are copies of answers here. Strays get all the kept bids and proposals of the process.
type turn struct {
	*driver
	move
	before proposer
	kept   map[sim.Link]int
	copied map[uint64]bool // By sim.Coming.Message.
}

func (d *driver) take(m move) {
	if m.cue == noCue {
		d.catchUp()
		return
	}
	t := &turn{driver: d, move: m, kept: map[sim.Link]int{}, copied: map[uint64]bool{}}
	t.before = t.sent()
	d.cut(func(from, to process.ID) bool { return m.cuts && m.with.has(from) != m.with.has(to) })
	t.open()
	for end := d.now() + mostSilence; d.goesOn() && d.now() < end && t.advance(); {
	}
	d.restart(m.victims)
}

// catchUp loses the kept messages, and lets the program deliver and store all that it owes.
func (d *driver) catchUp() {
	d.cut(func(_, _ process.ID) bool { return false })
	for _, c := range d.Coming() {
		if c.Held && c.Source == sim.OfLink {
			d.do(d.Aim(sim.ActLoss, c))
		} else if c.Held {
			d.do(d.Aim(sim.ActNow, c))
		}
	}
	d.pass(mostSilence, func() bool {
		return d.goesOn() && (d.owes() || slices.ContainsFunc(d.Coming(), underWay))
	})
}

func ready(c sim.Coming) bool { return !c.Held && !c.Blocked }

// underWay says whether an event is a message or a write that nothing holds back.
func underWay(c sim.Coming) bool { return ready(c) && c.Source != sim.OfClock }

func (t *turn) sent() proposer {
	t.post.read(t.rig.Steps)
	return t.post.proposers[t.who]
}

func (t *turn) role(c sim.Coming) role {
	t.post.read(t.rig.Steps)
	return t.post.roles[c.Message-1]
}

func (t *turn) proposed() bool { return t.sent().proposals > t.before.proposals }

// awaitsBid says whether the process is to bid once more.
func (t *turn) awaitsBid() bool {
	bids := t.sent().bids - t.before.bids
	return !t.proposed() && (t.cue == onBid && bids == 0 || t.cue == onLead && bids < mostBids)
}

// open lets the kept messages of the phase arrive, and gives the process a reason to bid.
func (t *turn) open() {
	for _, c := range t.Coming() {
		if c.Held && c.Source == sim.OfLink && t.releases(c) {
			t.do(t.Aim(sim.ActNow, c))
		}
	}
	if t.awaitsBid() {
		t.supply(t.who, 1)
	}
}

func (t *turn) releases(c sim.Coming) bool {
	switch {
	case t.role(c) == remark:
		return t.cue == onAnswer && !t.deaf && t.answers(c)
	case c.From == t.who && t.strays.has(c.To):
		return true
	}
	return t.role(c) == proposal && t.asks(c)
}

// asks says whether a message takes the phase to the group.
func (t *turn) asks(c sim.Coming) bool {
	switch {
	case c.From != t.who || !t.with.has(c.To):
		return false
	case t.cue == onDelivery:
		return t.role(c) == proposal && c.Message > t.before.wonAt
	}
	return t.cue != onAnswer && t.role(c) == bid
}

func (t *turn) answers(c sim.Coming) bool {
	return c.To == t.who && t.with.has(c.From) && t.role(c) == remark
}

// advance decides the fate of the next event. It returns false when the turn is over.
func (t *turn) advance() bool {
	if t.cue == onLead && t.victims.has(t.who) && t.proposed() {
		return false
	}
	coming := t.Coming()
	quiet := !slices.ContainsFunc(coming, underWay)
	if quiet && !t.awaitsBid() {
		return false
	}
	rings := func(c sim.Coming) bool { return quiet && c.Source == sim.OfClock && c.To == t.who }
	for _, c := range coming {
		if c.Held && !c.Blocked && (rings(c) || c.Source == sim.OfDisk && !t.stalled.has(c.To)) {
			return t.do(t.Aim(sim.ActNow, c))
		}
	}
	next := slices.IndexFunc(coming, ready)
	if next < 0 {
		return false
	}
	switch c := coming[next]; {
	case c.Source == sim.OfClock && !rings(c), c.Source == sim.OfDisk && t.stalled.has(c.To):
		return t.do(t.Aim(sim.ActHold, c))
	case c.Source == sim.OfLink && !c.ToSelf():
		return t.route(c)
	}
	return t.Step()
}

// route lets the next message arrive, keeps it, or loses it.
func (t *turn) route(c sim.Coming) bool {
	switch answer := t.answers(c); {
	case t.asks(c):
	case !answer && (t.role(c) == remark || t.role(c) == bid && !t.keeps):
		return t.do(t.Aim(sim.ActLoss, c))
	case !answer || t.deaf || t.echoes && t.copied[c.Message]:
		link := sim.Link{From: c.From, To: c.To}
		t.kept[link]++
		if t.kept[link] > mostKept {
			return t.do(t.Aim(sim.ActLoss, c))
		}
		return t.do(t.Aim(sim.ActHold, c))
	case (t.doubles || t.echoes) && !t.copied[c.Message]:
		t.copied[c.Message] = true
		t.do(t.Aim(sim.ActCopy, c))
	}
	return t.Step()
}
