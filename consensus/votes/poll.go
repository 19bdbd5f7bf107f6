package votes

import (
	"bytes"
	"slices"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
)

// Poll is what some acceptors have reported on one instance: their votes in one round, or their answers to
// one READ.
type Poll struct {
	Quorums   quorum.System
	Acceptors []process.ID
	// Votes has one report for each acceptor that was heard. The zero Vote says that it has never voted.
	Votes map[process.ID]Vote
}

// Heard lists the acceptors that have reported.
func (p Poll) Heard() []process.ID { return p.where(func(Vote) bool { return true }) }

// Voters lists the acceptors that have voted for a value in a round.
func (p Poll) Voters(k register.Round, v register.Value) []process.ID {
	return p.where(func(m Vote) bool { return m.Round == k && bytes.Equal(m.Value, v) })
}

// Highest returns the highest round that has a vote, and the values of its votes in ascending order.
func (p Poll) Highest() (k register.Round, values []register.Value) {
	for _, a := range p.Heard() {
		m := p.Votes[a]
		if k.Less(m.Round) {
			k, values = m.Round, nil
		}
		if m.Round == k && !k.IsZero() {
			values = append(values, m.Value)
		}
	}
	slices.SortFunc(values, func(v, w register.Value) int { return bytes.Compare(v, w) })
	return k, values
}

// Choosable reports whether a value is chosen in a round if all acceptors that were not heard vote for it.
func (p Poll) Choosable(k register.Round, v register.Value) bool {
	return p.Quorums.Choosable(phase(k), p.Acceptors, p.Heard(), p.Voters(k, v))
}

// Choose picks the value for a round that a read quorum has promised with these reports. It returns ⊥ if
// none of them has voted. The proposer is then free.
//
// Only the highest round k counts. At most one of its values is choosable, because a read quorum and any two
// fast quorums have a common acceptor. If none is, a single value of k may still be chosen in a lower round
// (trap Q3, docs/traps.md). Several values show that no lower round binds. The least value suits both cases,
// and all processes with the same reports pick alike.
func (p Poll) Choose() register.Value {
	k, values := p.Highest()
	if len(values) == 0 {
		return nil
	}
	for _, v := range values {
		if p.Choosable(k, v) {
			return v
		}
	}
	return values[0]
}

// Collided reports, of the votes of one round, that no value can get a quorum. Of the acceptors that have
// not voted, only those in up are expected to.
func (p Poll) Collided(up []process.ID) bool {
	expected := slices.DeleteFunc(slices.Clone(up), func(a process.ID) bool {
		_, heard := p.Votes[a]
		return heard
	})
	k, values := p.Highest()
	return len(values) > 0 && !slices.ContainsFunc(values, func(v register.Value) bool {
		return p.Quorums.Enough(phase(k), p.Acceptors, append(p.Voters(k, v), expected...))
	})
}

// Promising returns the votes that promise round r, and whether they come from a read quorum. If so, they are
// phase 1 of r. Other votes do not count, because their acceptors may still vote below r (trap Q15).
func (p Poll) Promising(r register.Round) (promises Poll, enough bool) {
	promises = Poll{p.Quorums, p.Acceptors, map[process.ID]Vote{}}
	for _, a := range p.where(func(m Vote) bool { return m.Promised == r }) {
		promises.Votes[a] = p.Votes[a]
	}
	return promises, p.Quorums.Enough(quorum.Read, p.Acceptors, promises.Heard())
}

func (p Poll) where(holds func(m Vote) bool) []process.ID {
	var found []process.ID
	for _, a := range p.Acceptors {
		if m, heard := p.Votes[a]; heard && holds(m) {
			found = append(found, a)
		}
	}
	return found
}
