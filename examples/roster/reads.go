package roster

import (
	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// renew asks for the lease. A process that does not hear the leader cannot vote, so its lease would block
// all writes.
func (p *part) renew() {
	if leader, known := p.log.Leader.Leader(); !known || p.suspects(leader) {
		return
	}
	for _, acceptor := range p.net.All() {
		p.net.Send(acceptor, ask{p.incarnation, p.clock.Now()})
	}
}

func (p *part) onGrant(from process.ID, m grant) {
	last, had := p.grants[from]
	if m.To.Incarnation != p.incarnation || had && m.To.At < last.To.At {
		return
	}
	if had && p.lasts(last) { // The acceptor has named this process without a break.
		m.Unused = last.Unused
	}
	p.grants[from] = m
}

// lasts counts a grant from its request, and leaves a tenth for the rates of the clocks.
func (p *part) lasts(g grant) bool { return p.clock.Now() < g.To.At+p.duration*9/10 }

// threshold is the instance from which on no value was decided without the vote of this process.
func (p *part) threshold() (l register.Instance, holds bool) {
	granted := 0
	for _, acceptor := range p.net.All() {
		if g, has := p.grants[acceptor]; has && p.lasts(g) {
			granted++
			l = max(l, g.Unused)
		}
	}
	return l, granted >= process.Majority(len(p.net.All()))
}

// unused is the instance from which on this process has voted for no value.
func (p *part) unused() (l register.Instance) {
	p.copies.Survey(1, func(held register.Held) { l = held.End() }) // Plain acceptors answer at once.
	return l
}

// Undecided implements seasons.Lease.
func (p *part) Undecided() (l register.Instance, holds bool) {
	l, holds = p.threshold()
	return max(l, p.unused()), holds
}

// UndecidedFor implements seasons.KeyedLease. Below the threshold, the own copy says nothing: another value
// may have been decided in a later round.
func (p *part) UndecidedFor(key string) (l register.Instance, holds bool) {
	l, holds = p.threshold()
	for i, end := max(l, p.log.Next()), p.unused(); i < end; i++ {
		if writes(p.value(i), key) {
			l = i + 1
		}
	}
	return l, holds
}

// value is that of the own copy of an instance, in whichever round it was written.
func (p *part) value(l register.Instance) register.Value {
	v, _ := p.array.Written(l, register.Round{Process: 1})
	return v
}

func writes(batch register.Value, key string) bool {
	for m := range tob.Unpack(batch) {
		if survey.Writes(m.Payload, key) {
			return true
		}
	}
	return false
}
