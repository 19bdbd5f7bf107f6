package votes

import (
	"fmt"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
)

// Vote is VOTE, Lamport's phase 2b message: the sender has accepted Value in Round.
type Vote struct {
	Instance register.Instance
	Round    register.Round
	// Promised is a higher round that the sender has promised with this vote, or zero. The vote is then also
	// an ackREAD of that round.
	Promised register.Round
	// Value is left out if the round is classic and the receiver is an acceptor, which gets the WRITE. In a
	// fast round the receiver's copy may hold another value (trap Q31, docs/traps.md).
	Value register.Value
}

func (m Vote) String() string {
	text := fmt.Sprintf("VOTE(L%d,%v", m.Instance, m.Round)
	if !m.Promised.IsZero() {
		text += fmt.Sprintf("→%v", m.Promised)
	}
	if len(m.Value) > 0 {
		text += fmt.Sprintf(",%v", m.Value)
	}
	return text + ")"
}

// Fast reports whether a round is fast. A fast round belongs to no process, and acceptors may vote for
// different values in it. Any other round is classic: it has one proposer and one value.
func Fast(k register.Round) bool { return k.Process == 0 && !k.IsZero() }

// phase names the quorums that choose a value in a round.
func phase(k register.Round) quorum.Phase {
	if Fast(k) {
		return quorum.Fast
	}
	return quorum.Write
}

// Config configures an Acceptor and a Learner.
type Config struct {
	Quorums quorum.System
	// Acceptors and Learners give the processes with these roles in an instance, in ascending order.
	Acceptors, Learners func(l register.Instance) []process.ID
	// Ahead is how many instances a learner counts votes in, from the first that is not settled.
	Ahead uint64
	// Witness takes the facts for V1 to V3. It may be nil.
	Witness process.Witness

	bound bool // See Acceptor.Bind.
}
