package replica

import (
	"slices"

	"paxon/machine/state"
	"paxon/process"
)

// Terms do not follow Ω, which may change its leader after a pause of milliseconds. A candidate claims the
// next term if the holder has left, or has been silent for Config.TermTimeout. Here p1 holds term 7:
//
//	p1 → all  STANCE            a sign of life
//	p3 → all  STANCE(hears=7)   another one, for a candidate whose own link to p1 is broken
//	          p1 crashes, and half of the time-out passes
//	p2        an empty parcel   the probe: its delivery shows that p2 is not the one that is cut off
//	          the other half passes
//	p2        state.Claim(7)
//
// A holder that no majority hears probes too. It gives up its term if the probe is not delivered within
// the second half. Only the applier's check of each entry is needed for safety.

// office is the state of seeking and holding a term.
type office struct {
	tell    func(term uint64) // Nil unless this replica campaigns or holds a term.
	holds   uint64
	left    uint64 // This incarnation has no use for the terms up to this one.
	claimed uint64 // The claim for this term is in flight or delivered.

	watched uint64 // The term that doubt refers to.
	doubt   int    // For so long the holder was not heard.
	probing bool
	probed  bool // A probe was delivered in this doubt.
}

// Campaign makes the replica seek one term. Tell gets its number once the applier has reached the claim. It
// gets 0 when that term is lost, which ends the campaign. The part must have started, and have no campaign.
func (p *Part) Campaign(tell func(term uint64)) {
	p.office.tell, p.office.doubt, p.office.probed = tell, 0, false
	v := p.view()
	p.act(v)
	p.sendStance(v)
}

// Withdraw ends a campaign without a further call of its function. A peer may claim the next term at once.
func (p *Part) Withdraw() {
	o := &p.office
	o.tell, o.left, o.holds = nil, max(o.left, o.holds), 0
	v := p.view()
	p.followTerm(v.applied.Agreed)
	p.sendStance(v)
}

// lose ends the term of this replica.
func (p *Part) lose() {
	o, tell := &p.office, p.office.tell
	o.tell, o.left, o.holds = nil, o.holds, 0
	tell(0)
}

// hasLeft reports whether the holder of a term has given it up, or has restarted.
func (q *peer) hasLeft(t state.Term) bool {
	return q.stance.Incarnation > t.Incarnation ||
		q.stance.Incarnation == t.Incarnation && q.stance.Left >= t.Number
}

// followTerm brings the campaign up to date with the applier.
func (p *Part) followTerm(a state.Agreed) {
	o, t := &p.office, a.Term
	if o.watched != t.Number {
		o.watched, o.doubt, o.probed = t.Number, 0, false
	}
	own := t.Holder == p.net.Self() && t.Incarnation == p.stances.incarnation && t.Number > o.left
	switch {
	case o.holds > 0:
		if t.Number > o.holds {
			p.lose()
		}
	case own && o.tell == nil:
		o.left = t.Number
	case own:
		o.holds = t.Number
		o.tell(t.Number)
	case o.tell != nil && a.Since > 0 && o.claimed <= t.Number && p.vacant(t):
		o.claimed = t.Number + 1
		p.order(func(delivered bool) {
			if !delivered && o.claimed == t.Number+1 {
				o.claimed = 0
			}
		}, state.Claim(t.Number))
	}
}

// vacant reports whether a term that this replica does not hold may be replaced.
func (p *Part) vacant(t state.Term) bool {
	q := p.peer(t.Holder)
	return t.Holder == 0 || t.Holder == p.net.Self() || q != nil && q.hasLeft(t) ||
		p.office.doubt >= 2*p.halfTimeout()
}

// halfTimeout is half of Config.TermTimeout, in intervals.
func (p *Part) halfTimeout() int { return max(int(p.config.TermTimeout/p.interval/2), fresh) }

// watchTerm counts an interval in which the holder was not heard, as the holder or as a candidate.
func (p *Part) watchTerm(t state.Term) {
	o, half := &p.office, p.halfTimeout()
	if o.tell == nil || t.Holder == 0 || p.heard(t) {
		o.doubt, o.probed = 0, false
		return
	}
	if o.holds > 0 || o.probed || o.doubt < half {
		o.doubt = min(o.doubt+1, 2*half)
	}
	switch {
	case o.holds > 0 && o.doubt == 2*half:
		p.lose()
	case o.doubt >= half && !o.probed && !o.probing:
		o.probing = true
		p.order(func(delivered bool) {
			if o.probing = false; delivered && o.holds > 0 {
				o.doubt = 0
			}
			o.probed = delivered && o.doubt >= half
		})
	}
}

// heard reports whether the holder of a term is in touch. The holder itself needs a majority of the members.
// A candidate needs the holder, or one correct peer that hears it.
func (p *Part) heard(t state.Term) bool {
	var witnesses []process.ID
	for _, q := range p.peers {
		switch {
		case q.fresh == 0:
		case q.id == t.Holder:
			return true
		case q.stance.Hears == t.Number:
			witnesses = append(witnesses, q.id)
		}
	}
	if p.office.holds == 0 {
		return len(witnesses) >= max(p.Askers(), 1)
	}
	members := p.roles.KeepersOf(p.tob.Configurations.Latest().Members)
	witnesses = slices.DeleteFunc(append(witnesses, p.net.Self()), func(id process.ID) bool {
		return !slices.Contains(members, id)
	})
	return len(witnesses) >= process.Majority(len(members))
}
