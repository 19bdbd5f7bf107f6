package multi

import (
	"slices"

	"paxon/consensus"
	"paxon/register"
	"paxon/seasons/internal/ballots"
)

// proposer is the consensus of all instances at one process. Its pending proposals wait for READALL to end.
type proposer struct {
	ballots.Proposer[struct{}]

	ballot  register.Round // Of the last READALL. Its number is 0 before the first.
	reading bool           // That READALL is in flight.
	lostTo  register.Round // The round that has aborted it, zero if none has.
}

type proposal = ballots.Proposal[struct{}]

// nextRound is tob.Parts.Ballot.
func (p *proposer) nextRound() register.Round { return p.Next(p.ballot, p.lostTo) }

// prepared is tob.Parts.Prepared.
func (p *proposer) prepared(from register.Instance) bool {
	return !p.reading && p.nextRound() == p.ballot && from >= p.Suffix.Unused() && p.Suffix.Asks(from)
}

// Propose leaves the read out if the READALL of the same round has found the instance empty.
func (p *proposer) Propose(o proposal) {
	l := o.Instance
	if p.ballot.Less(o.Round) {
		p.readAll(o.Round, l)
	}
	shares := o.Round == p.ballot && o.Round.Number > 0 && p.lostTo.IsZero() && l >= p.Suffix.Unused()
	switch {
	case !shares, p.reading && l <= p.Highest(): // An instance in use needs its READ: waiting gains nothing.
		p.Array.At(l).Propose(o.Round, o.Value, o.Done)
	case p.reading && p.Suffix.Asks(l):
		p.Pending = append(p.Pending, o)
	case p.Suffix.Empty(l):
		consensus.Write(p.Registers.At(l), o.Round, o.Value, o.Done)
	default: // The instance has other acceptors than those that promised.
		p.readAll(o.Round, l)
		p.Pending = append(p.Pending, o)
	}
}

func (p *proposer) readAll(k register.Round, from register.Instance) {
	p.ballot, p.reading, p.lostTo = k, true, register.Round{}
	p.Suffix.Read(k, from, p.resume)
}

// resume continues the proposals that have waited. If one of them begins another READALL, the rest wait on.
func (p *proposer) resume(_ bool, higher register.Round) {
	p.reading, p.lostTo = false, higher
	for len(p.Pending) > 0 && !p.reading {
		o := p.Pending[0]
		p.Pending = slices.Delete(p.Pending, 0, 1)
		if won := p.ballot.Max(p.lostTo); o.Round.Less(won) {
			o.Done(nil, false, won)
		} else {
			p.Propose(o)
		}
	}
}
