package ballots

import (
	"math"
	"slices"

	"paxon/consensus"
	"paxon/register"
)

// Proposal is a call of Propose. S is what a season notes about it.
type Proposal[S any] struct {
	Instance register.Instance
	Round    register.Round
	Value    register.Value
	Done     func(decision register.Value, ok bool, higher register.Round)
	State    S
}

// Rule is the part of a proposer that belongs to its season.
type Rule[S any] interface {
	// Propose takes a call. The earlier one in its instance is cancelled.
	Propose(o Proposal[S])
}

// Proposer is the consensus of all instances at one process. The proposer of a season embeds it.
type Proposer[S any] struct {
	consensus.Array // Reads and writes a single instance.
	Registers       register.Array
	Suffix          *register.Suffix
	Rule            Rule[S]

	// Pending has the proposals that the rule keeps, oldest first, at most one in each instance. A proposal
	// leaves when it is cancelled, and when its instance is settled or forgotten.
	Pending []Proposal[S]
}

// Promised is the highest ballot that the copies of this process have promised.
func (p *Proposer[S]) Promised() register.Round { return p.Suffix.Promised(math.MaxUint64) }

// Next returns the ballot k, whose number is 0 before the first. If k has lost to a higher round, or this
// process has promised one, it returns a round above that.
func (p *Proposer[S]) Next(k, lostTo register.Round) register.Round {
	if rival := lostTo.Max(p.Promised()); k.Number == 0 || k.Less(rival) {
		k.Number = rival.Number + 1
	}
	return k
}

// Settle implements consensus.Array.
func (p *Proposer[S]) Settle(next register.Instance) {
	p.Drop(0, next)
	p.Array.Settle(next)
}

// Forget implements consensus.Array.
func (p *Proposer[S]) Forget(below register.Instance) {
	p.Drop(0, below)
	p.Array.Forget(below)
}

// Drop removes the pending proposals of the instances in [from, below).
func (p *Proposer[S]) Drop(from, below register.Instance) {
	p.Pending = slices.DeleteFunc(p.Pending, func(o Proposal[S]) bool {
		return from <= o.Instance && o.Instance < below
	})
}

// At implements consensus.Array.
func (p *Proposer[S]) At(l register.Instance) consensus.Consensus { return instance[S]{p, l} }

type instance[S any] struct {
	proposer *Proposer[S]
	l        register.Instance
}

func (i instance[S]) Propose(
	k register.Round, v register.Value,
	done func(decision register.Value, ok bool, higher register.Round),
) {
	i.Cancel()
	i.proposer.Rule.Propose(Proposal[S]{Instance: i.l, Round: k, Value: v, Done: done})
}

func (i instance[S]) Cancel() {
	i.proposer.Drop(i.l, i.l+1)
	i.proposer.Array.At(i.l).Cancel()
}
