package replica

import (
	"slices"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
)

// Terms do not follow Ω, which may change its leader after a pause of milliseconds. A candidate claims the
// next term if the holder has left, or has not worked for Config.TermTimeout. Here p1 holds term 7:
//
//	p1 → all  STANCE            p1 can work
//	p3 → all  STANCE(hears=7)   another one, for a candidate whose own link to p1 is broken
//	          p1 crashes, and half of the time-out passes
//	p2        an empty parcel   the probe: it shows that p2 is not the one that is cut off or lags
//	          p2 applies the probe, and the other half passes
//	p2        state.Claim(7)
//
// A holder is silent while its report says that it cannot work, or while its broadcasts are not decided. So
// it keeps its term if no candidate can work either, as in a change of leader. The STANCE of a holder does
// not count if its REPORT shows that its applier trails.
//
// A term that its holder has left needs no probe, unless the candidate lags.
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
	probed  register.Instance // The probe of this doubt was delivered below, 0 if it was not.

	front     past              // A candidate that has not applied this much lags.
	applied   past              // A holder that has not applied this much trails.
	decided   register.Instance // The highest result of lastOwn.
	undecided int               // For so long the broadcasts of this holder have waited in vain.
}

// Campaign makes the replica seek one term. Tell gets its number once the applier has reached the claim. It
// gets 0 when that term is lost, which ends the campaign. The part must have started, and have no campaign.
func (p *Part) Campaign(tell func(term uint64)) {
	p.office.tell, p.office.doubt, p.office.probed = tell, 0, 0
	v := p.view()
	p.act(v)
	p.sendStance(v)
}

// Withdraw ends a campaign without a further call of its function. A peer may claim the next term at once.
func (p *Part) Withdraw() {
	o := &p.office
	o.tell, o.left, o.holds = nil, max(o.left, o.holds), 0
	v := p.view()
	p.followTerm(v)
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
func (p *Part) followTerm(v view) {
	o, a, t := &p.office, v.applied.Agreed, v.applied.Agreed.Term
	if o.watched != t.Number {
		o.watched, o.doubt, o.probed = t.Number, 0, 0
	}
	own := t.HeldBy(p.net.Self(), p.stances.incarnation) && t.Number > o.left
	switch {
	case o.holds > 0:
		if t.Number > o.holds {
			p.lose()
		}
	case own && o.tell == nil:
		o.left = t.Number
	case own:
		o.holds, o.doubt, o.probed = t.Number, 0, 0
		o.tell(t.Number)
	case o.tell != nil && a.Since > 0 && !v.applied.Floor.Open && o.claimed <= t.Number && p.mayClaim(v):
		o.claimed = t.Number + 1
		p.order(func(delivered bool) {
			if !delivered && o.claimed == t.Number+1 {
				o.claimed = 0
			}
		}, state.Claim(t.Number))
	}
}

// vacant reports whether a term that this replica does not hold has no job.
func (p *Part) vacant(t state.Term) bool {
	q := p.peer(t.Holder)
	return t.Holder == 0 || t.Holder == p.net.Self() || q != nil && q.hasLeft(t)
}

// mayClaim reports whether this candidate should replace the holder now.
func (p *Part) mayClaim(v view) bool {
	o := &p.office
	due := o.doubt >= 2*p.halfTimeout() ||
		p.vacant(v.applied.Agreed.Term) && v.applied.Next >= o.front.oldest(p.front(v))
	return due && p.condition().Works()
}

// halfTimeout is half of Config.TermTimeout, in intervals.
func (p *Part) halfTimeout() int { return max(int(p.config.TermTimeout/p.interval/2), fresh) }

// measureWork notes how far the applier and the own broadcasts have come in an interval.
func (p *Part) measureWork(v view) {
	o := &p.office
	o.front.note(p.front(v), fresh)
	o.applied.note(v.applied.Next, p.halfTimeout())
	waits := p.tob.Waiting() > 0
	if o.holds == 0 || !waits && o.undecided == 0 {
		o.undecided = 0
		return
	}
	// Only a delivery ends the count, because broadcasts also stop waiting when they expire.
	if last := p.tob.LastOwn(o.decided); last > 0 {
		o.decided, o.undecided = last, 0
	} else if waits && p.condition().Works() { // After an outage, they need some time to go out again.
		o.undecided = min(o.undecided+1, p.halfTimeout())
	}
}

// hindered reports whether this replica holds a term, and cannot work. A known leader does not prove that it
// can: the process that it trusts may follow another one.
func (p *Part) hindered() bool {
	o := &p.office
	return o.holds > 0 && (o.undecided == p.halfTimeout() || !p.condition().Works())
}

// trails reports whether a peer lacks what this replica had applied half a time-out ago. The measure is
// relative, so a load that slows all replicas down moves no term.
func (p *Part) trails(q *peer) bool { return q.report.Applied < p.office.applied.oldest(0) }

// watchTerm counts an interval in which the holder was not heard, as the holder or as a candidate.
func (p *Part) watchTerm(v view) {
	o, a, half := &p.office, v.applied.Agreed, p.halfTimeout()
	if o.holds > 0 && p.superseded() {
		p.lose()
	}
	if o.tell == nil || a.Since == 0 || p.heard(a.Term) {
		o.doubt, o.probed = 0, 0
		return
	}
	if o.holds > 0 || o.probed > 0 && v.applied.Next >= o.probed || o.doubt < half {
		o.doubt = min(o.doubt+1, 2*half)
	}
	switch {
	case o.holds > 0 && o.doubt == 2*half:
		p.lose()
	case o.doubt >= half && o.probed == 0 && !o.probing:
		o.probing = true
		p.order(func(delivered bool) {
			if o.probing = false; delivered && o.holds > 0 {
				o.doubt = 0
			}
			if delivered && o.doubt >= half {
				o.probed = p.tob.Next()
			}
		})
	}
}

// superseded reports whether a correct peer knows a later term. A holder that cannot work may never apply the
// claim of that term.
func (p *Part) superseded() bool {
	later := 0
	for _, q := range p.peers {
		if q.fresh > 0 && q.stance.Hears > p.office.holds {
			later++
		}
	}
	return later >= max(p.Askers(), 1)
}

// heard reports whether the holder of a term is in touch. A candidate needs a holder that keeps up, or one
// correct peer that hears such a holder. The holder itself needs a majority of the members. While it is
// silent they cannot confirm it, so their REPORT is enough.
func (p *Part) heard(t state.Term) bool {
	if p.office.holds == 0 && p.vacant(t) {
		return false
	}
	var witnesses []process.ID
	silent := p.hindered()
	for _, q := range p.peers {
		switch {
		case q.fresh > 0 && q.id == t.Holder:
			return !p.trails(q)
		case q.fresh > 0 && q.stance.Hears == t.Number, silent && q.up > max(p.timeout-fresh, 0):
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
