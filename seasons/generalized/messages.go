package generalized

import (
	"cmp"
	"fmt"
	"math"

	"paxon/register"
)

// Ballot is a fast round of one epoch. A leader begins step 0 after phase 1. Centered and unique recovery
// count the steps up, so no ballot of another leader lies between two of them.
type Ballot struct {
	Epoch register.Instance
	Round register.Round
	Step  uint64
	// Quorum is the only quorum with unique recovery: bit i stands for the i-th acceptor. Otherwise it is 0.
	Quorum uint64
}

// sealOf is the highest ballot of an epoch. Every leader may prepare it, and none starts it.
func sealOf(epoch register.Instance) Ballot {
	return Ballot{Epoch: epoch, Round: register.Round{Number: math.MaxUint64}}
}

// seals reports whether b is the seal of its epoch.
func (b Ballot) seals() bool { return b.Round.Number == math.MaxUint64 }

// Less reports whether b is below o.
func (b Ballot) Less(o Ballot) bool { return b.compare(o) < 0 }

func (b Ballot) compare(o Ballot) int {
	return cmp.Or(cmp.Compare(b.Epoch, o.Epoch), b.Round.Compare(o.Round), cmp.Compare(b.Step, o.Step))
}

// at is another step of the same round.
func (b Ballot) at(step uint64) Ballot {
	b.Step = step
	return b
}

func higher(a, b Ballot) Ballot {
	if a.Less(b) {
		return b
	}
	return a
}

// String is such as "E1,2.p1.1", or "E1,2.p1.1+3" for step 3.
func (b Ballot) String() string {
	switch {
	case b.seals():
		return fmt.Sprintf("E%d,sealed", b.Epoch)
	case b.Step > 0:
		return fmt.Sprintf("E%d,%v+%d", b.Epoch, b.Round, b.Step)
	}
	return fmt.Sprintf("E%d,%v", b.Epoch, b.Round)
}

// Message is a message of this season.
type Message interface{ commands() []Command }

// Read is PREPARE, or SEAL if its ballot seals.
type Read struct{ Ballot Ballot }

// Promise is PROMISE: the acceptor votes in no ballot below Ballot any more. Commands is its vote in Begun.
type Promise struct {
	Ballot, Begun Ballot
	Commands      []Command
}

// Nack is NACK: the acceptor has promised a ballot that is not the receiver's.
type Nack struct{ Ballot Ballot }

// Write is START: the ballot begins with these commands.
type Write struct {
	Ballot   Ballot
	Commands []Command
}

// Suffix is the end of a sequence that only grows within a ballot: its commands from index From on.
type Suffix struct {
	Ballot   Ballot
	From     uint64
	Commands []Command
}

// Offer is OFFER: a suffix of the commands that the sender offers in an epoch. Its ballot has no round.
type Offer Suffix

// Vote is ACCEPTED: a suffix of the sender's history.
type Vote Suffix

func (Read) commands() []Command      { return nil }
func (Nack) commands() []Command      { return nil }
func (m Promise) commands() []Command { return m.Commands }
func (m Write) commands() []Command   { return m.Commands }
func (m Offer) commands() []Command   { return m.Commands }
func (m Vote) commands() []Command    { return m.Commands }

func (m Read) String() string {
	if m.Ballot.seals() {
		return fmt.Sprintf("SEAL(E%d)", m.Ballot.Epoch)
	}
	return fmt.Sprintf("PREPARE(%v)", m.Ballot)
}

func (m Promise) String() string { return fmt.Sprintf("PROMISE(%v,%v)", m.Ballot, m.Commands) }
func (m Nack) String() string    { return fmt.Sprintf("NACK(%v)", m.Ballot) }
func (m Write) String() string   { return fmt.Sprintf("START(%v,%v)", m.Ballot, m.Commands) }
func (m Offer) String() string {
	return fmt.Sprintf("OFFER(E%d,%d+%v)", m.Ballot.Epoch, m.From, m.Commands)
}

func (m Vote) String() string { return fmt.Sprintf("ACCEPTED(%v,%d+%v)", m.Ballot, m.From, m.Commands) }

// record is one entry of an acceptor's log: its promise, and a suffix of its vote.
type record struct {
	Promised Ballot
	Vote     Suffix
}

func (r record) String() string { return fmt.Sprintf("promised %v, %v", r.Promised, Vote(r.Vote)) }
