package replica

import (
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// A replica that uses versions, time, terms or digests sends STANCE in each interval, and its peers answer in
// kind. A version rises once all have it:
//
//	p1 → all  STANCE(v2)   p1 has version 2 of the machine
//	p2 → all  STANCE(v2)
//	p3 → all  STANCE(v2)   the last process is upgraded
//	p1        state.Rise   all replicas are up, and have version 2
//
// A stamp counts only after the first rise. Without liars, the first command with a stamp therefore brings a
// rise to version 0 along, which each replica has (BeginTime).

// stances is the state of exchanging STANCE.
type stances struct {
	incarnation process.Incarnation
	asked       int // For so long a peer wants to hear this replica.
	rise        rise
	stamp       func() state.Entry // It is nil if the host stamps no parcels.
	timeBegun   bool               // The first rise is applied here, or in flight.
	proposed    bool               // The proposal for the floor is in flight or delivered.
	yielded     int                // So long this replica has left that proposal to the others.
	stamped     int                // So long ago this replica has sent a stamp of its own.
}

// rise names the last request for a version, unless that has failed.
type rise struct {
	sent    bool
	version uint32
	cut     register.Instance // Before the first rise, a cut voids the request.
}

// fresh is how long a STANCE counts as a sign of life. The next tick may come at once.
const fresh = 3

// StampBy sets the function that returns a state.Stamp of the host's clock. A host that stamps its parcels
// calls it before Start.
func (p *Part) StampBy(stamp func() state.Entry) { p.stances.stamp = stamp }

// BeginTime sees to it that the next parcel of this process follows the first rise. The host calls it before
// it broadcasts one with a stamp. Among liars a rise needs several processes, so it does nothing there.
func (p *Part) BeginTime() {
	s := &p.stances
	if s.timeBegun || p.Askers() > 0 {
		return
	}
	if s.timeBegun = true; p.view().applied.Agreed.Since == 0 {
		p.order(func(delivered bool) { s.timeBegun = delivered }, state.Rise(0))
	}
}

// wants reports whether this replica needs its peers for the first rise.
func (p *Part) wants() bool { return p.stances.stamp != nil && p.Askers() > 0 || p.office.tell != nil }

// asks reports whether this replica needs the STANCE of its peers.
func (p *Part) asks(a state.Agreed) bool {
	return p.office.tell != nil || p.config.DigestEvery > 0 || p.config.Version > a.Version ||
		p.wants() && a.Since == 0
}

// attends reports whether this replica sends STANCE. It must broadcast nothing before it has started.
func (p *Part) attends(v view) bool {
	return p.started == nil && (p.stances.asked > 0 || p.asks(v.applied.Agreed))
}

// tickStance does the work of an interval for versions, time, terms and digests.
func (p *Part) tickStance(v view) {
	for _, q := range p.peers {
		q.fresh = max(q.fresh-1, 0)
	}
	if a := v.applied.Agreed; p.started == nil && a.Since > 0 {
		p.stamp()
	}
	p.proposeFloor(v.applied.Floor)
	if !p.attends(v) {
		p.office.front, p.office.applied = past{}, past{}
		return
	}
	p.stances.asked = max(p.stances.asked-1, 0)
	p.measureWork(v)
	p.watchTerm(v)
	p.tickDigest(v.applied.Digest)
	p.act(v)
	p.sendStance(v)
}

// yieldIntervals is how long a replica with a wrong clock leaves the floor to the others. Its proposal would
// be above the backup, but might be below the numbers of an earlier restore of that backup.
const yieldIntervals = 20

// proposeFloor sends the proposal of this replica, if a restored cluster has not settled its floor yet.
func (p *Part) proposeFloor(f state.Floor) {
	s := &p.stances
	if !f.Open || s.proposed || p.started != nil {
		return
	}
	if p.config.ClockIsBehind(f.Number) && s.yielded < yieldIntervals {
		if _, known := p.tob.Leader.Leader(); known {
			s.yielded++
		}
		return
	}
	s.proposed = true
	p.order(func(delivered bool) { s.proposed = delivered }, state.ProposeFloor(p.config.Floor(f.Number)))
}

func (p *Part) sendStance(v view) {
	if p.hindered() {
		return
	}
	a := v.applied.Agreed
	m := Stance{
		Incarnation: p.stances.incarnation, Version: p.config.Version, Asks: p.asks(a), Wants: p.wants(),
		Epoch: p.tob.Configurations.Latest().Epoch, Left: p.office.left, Digest: v.applied.Digest,
		Hears: p.office.holds,
	}
	if q := p.peer(a.Term.Holder); q != nil && q.fresh > 0 && !q.hasLeft(a.Term) && !p.trails(q) {
		m.Hears = a.Term.Number
	}
	p.sendAll(m)
}

func (p *Part) onStance(q *peer, m Stance) {
	if m.Incarnation < q.stance.Incarnation {
		return
	}
	v := p.view()
	silent := !p.attends(v)
	if q.stance, q.fresh = m, fresh; m.Asks {
		p.stances.asked = p.timeout
	}
	if p.attends(v) {
		if p.act(v); silent {
			p.sendStance(v)
		}
	}
}

// Changed tells the part that the applier has reached another term or version. Otherwise the part finds that
// out an interval later.
func (p *Part) Changed() {
	if p.worker == nil {
		return
	}
	if v := p.view(); p.attends(v) {
		p.act(v)
	}
}

// act broadcasts the rise or the claim that is due.
func (p *Part) act(v view) {
	if v.applied.Next > 0 {
		p.raise(v)
		p.followTerm(v)
	}
}

// raise asks for the highest version that all replicas have. A newcomer, or a replica that has missed an
// edit, does not know who these are.
func (p *Part) raise(v view) {
	a, version, wanted := v.applied.Agreed, p.config.Version, p.wants()
	latest := p.tob.Configurations.Latest()
	if role, _ := latest.Role(p.net.Self()); role == "" {
		return
	}
	for _, q := range p.peers {
		if q.fresh == 0 || q.stance.Epoch != latest.Epoch {
			return
		}
		version, wanted = min(version, q.stance.Version), wanted || q.stance.Wants
	}
	r := rise{sent: true, version: version}
	if a.Since == 0 {
		r.cut = v.applied.Cut
	}
	if r == p.stances.rise || version <= a.Version && (a.Since > 0 || !wanted) {
		return
	}
	p.stances.rise = r
	p.order(func(delivered bool) {
		if !delivered && p.stances.rise == r {
			p.stances.rise = rise{}
		}
	}, state.Rise(version))
}

// Awaits returns the replicas that hold back a rise which this one needs. They are down, or run a build that
// is too old.
func (p *Part) Awaits() (replicas []process.ID) {
	if p.worker == nil {
		return nil
	}
	a := p.view().applied.Agreed
	if p.config.Version <= a.Version && (a.Since > 0 || !p.wants()) {
		return nil
	}
	for _, q := range p.peers {
		if q.fresh == 0 || q.stance.Version < p.config.Version {
			replicas = append(replicas, q.id)
		}
	}
	return replicas
}

// stampIntervals is the time between two stamps of a replica among liars.
const stampIntervals = 10

// stamp keeps the time going among liars, where it needs the clocks of several processes.
func (p *Part) stamp() {
	if p.stances.stamp == nil || p.Askers() <= 1 || p.stances.stamped == stampIntervals {
		return
	}
	if p.stances.stamped++; p.stances.stamped == stampIntervals {
		p.order(func(bool) { p.stances.stamped = 0 }, p.stances.stamp())
	}
}

// order broadcasts a parcel of the part. No caller waits for a parcel with the number 0.
func (p *Part) order(done func(delivered bool), entries ...state.Entry) {
	payload := state.BeginParcel(nil, 0)
	for _, e := range entries {
		payload = e.Append(payload)
	}
	ended := func(o tob.Outcome) {
		if o.Status != tob.Pending {
			done(o.Status == tob.Delivered || o.Status == tob.Forgotten)
		}
	}
	ended(p.tob.Broadcast(payload, ended))
}
