package multi

import (
	"math"
	"slices"

	"paxon/consensus"
	"paxon/register"
)

// proposer is the consensus of all instances at one process.
type proposer struct {
	consensus.Array // Reads and writes a single instance.
	registers       register.Array
	suffix          *register.Suffix

	ballot  register.Round // Of the last READALL. Its number is 0 before the first.
	reading bool           // That READALL is in flight.
	lostTo  register.Round // The round that has aborted it, zero if none has.
	waiting []proposal     // For the end of READALL, at most one in each instance.
}

// proposal is a call of Propose.
type proposal struct {
	instance register.Instance
	round    register.Round
	value    register.Value
	done     func(decision register.Value, ok bool, higher register.Round)
}

// nextRound is the ballot. If this process knows of a higher one, it is a round above that.
func (p *proposer) nextRound() register.Round {
	k := p.ballot
	if rival := p.lostTo.Max(p.suffix.Promised(math.MaxUint64)); k.Number == 0 || k.Less(rival) {
		k.Number = rival.Number + 1
	}
	return k
}

// propose leaves the read out if the READALL of the same round has found the instance empty.
func (p *proposer) propose(o proposal) {
	l := o.instance
	if p.ballot.Less(o.round) {
		p.readAll(o.round, l)
	}
	shares := o.round == p.ballot && o.round.Number > 0 && p.lostTo.IsZero() && l >= p.suffix.Unused()
	switch {
	case !shares, p.reading && l <= p.Highest(): // An instance in use needs its READ: waiting gains nothing.
		p.Array.At(l).Propose(o.round, o.value, o.done)
	case p.reading && p.suffix.Asks(l):
		p.waiting = append(p.waiting, o)
	case p.suffix.Empty(l):
		consensus.Write(p.registers.At(l), o.round, o.value, o.done)
	default: // The instance has other acceptors than those that promised.
		p.readAll(o.round, l)
		p.waiting = append(p.waiting, o)
	}
}

func (p *proposer) readAll(k register.Round, from register.Instance) {
	p.ballot, p.reading, p.lostTo = k, true, register.Round{}
	p.suffix.Read(k, from, p.resume)
}

// resume continues the proposals that have waited. If one of them begins another READALL, the rest wait on.
func (p *proposer) resume(_ bool, higher register.Round) {
	p.reading, p.lostTo = false, higher
	for len(p.waiting) > 0 && !p.reading {
		o := p.waiting[0]
		p.waiting = slices.Delete(p.waiting, 0, 1)
		if won := p.ballot.Max(p.lostTo); o.round.Less(won) {
			o.done(nil, false, won)
		} else {
			p.propose(o)
		}
	}
}

func (p *proposer) Settle(next register.Instance) {
	p.drop(0, next)
	p.Array.Settle(next)
}

func (p *proposer) Forget(below register.Instance) {
	p.drop(0, below)
	p.Array.Forget(below)
}

// drop ends the proposals that wait in the instances of [from, below).
func (p *proposer) drop(from, below register.Instance) {
	p.waiting = slices.DeleteFunc(p.waiting, func(o proposal) bool {
		return from <= o.instance && o.instance < below
	})
}

func (p *proposer) At(l register.Instance) consensus.Consensus { return instance{p, l} }

type instance struct {
	proposer *proposer
	l        register.Instance
}

func (i instance) Propose(
	k register.Round, v register.Value,
	done func(decision register.Value, ok bool, higher register.Round),
) {
	i.Cancel()
	i.proposer.propose(proposal{i.l, k, v, done})
}

func (i instance) Cancel() {
	i.proposer.drop(i.l, i.l+1)
	i.proposer.Array.At(i.l).Cancel()
}
