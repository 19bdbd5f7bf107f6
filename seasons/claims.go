package seasons

import (
	"fmt"
	"slices"
	"strings"
)

// Claim names a matter of plain Paxos that only one season can change. Two seasons that take one claim
// contradict each other. So do a season that takes it and one that needs it as in plain Paxos.
//
// A season takes what it changes, and needs what its argument of safety or progress relies on. It then
// need not know any other season. A season with rotating proposers, for example, takes Sequencing and
// LowestRound. One with erasure codes takes WholeValues and MajorityQuorums.
type Claim string

// The claims of the built-in seasons. A season may name others.
const (
	// LowestRound is the rounds of number 0, in which a process writes without a read. Plain Paxos does not
	// use them.
	LowestRound Claim = "the lowest round"
	// Phase1 is the rule by which an elected leader leaves reads out. In plain Paxos it reads each instance.
	Phase1 Claim = "the rule for a leader's writes without a read"
	// Sequencing is the choice of who proposes what in which instance and round: see tob.Sequencer. In plain
	// Paxos the leader proposes the waiting messages in the next instance.
	Sequencing Claim = "the choice of who proposes"
	// WholeValues is what a WRITE carries and a copy holds. In plain Paxos that is the whole value.
	WholeValues Claim = "the values in the copies"
	// MajorityQuorums is the quorums of the registers. In plain Paxos they are majorities of processes.
	MajorityQuorums Claim = "the quorums"
	// Acceptors is what holds the copies. In plain Paxos processes do. They answer messages, and their
	// answers still count after a restart. A season that wraps the links of the registers needs this.
	// A season takes it if its own registers ignore register.Config, or have other messages.
	Acceptors Claim = "the kind of acceptors"
	// FixedAcceptors is which processes accept. In plain Paxos only an operator's edit changes that.
	FixedAcceptors Claim = "the set of acceptors"
	// AskingAll is which acceptors get a READ or WRITE. In plain Paxos all do, at once.
	AskingAll Claim = "the choice of the acceptors to ask"
	// StableStorage is Host.Store. A season whose records must survive a crash needs it.
	StableStorage Claim = "the stable storage"
)

// The parts of Sequencing that several built-in seasons name: see Claim.Part.
const (
	// OneLeader is whether others than the leader propose. In plain Paxos none does.
	OneLeader = Sequencing + " (beside the leader)"
	// Ballots is the round of a proposal. In plain Paxos each instance has rounds of its own.
	Ballots = Sequencing + " (in which round)"
	// Proposers is which processes may lead. In plain Paxos all may.
	Proposers = Sequencing + " (among the processes)"
)

// Part is a narrower claim. It overlaps c, and no other part of c. So seasons that are made for each other
// can divide a claim, and each of them still contradicts a season that names the whole.
func (c Claim) Part(name string) Claim { return c + " (" + Claim(name) + ")" }

// covers reports whether other is c or a part of it.
func (c Claim) covers(other Claim) bool {
	rest, found := strings.CutPrefix(string(other), string(c))
	return found && (rest == "" || strings.HasPrefix(rest, " ("))
}

// overlap returns the narrower claim of the first two that overlap.
func overlap(some, others []Claim) (c Claim, found bool) {
	for _, one := range some {
		for _, other := range others {
			switch {
			case one.covers(other):
				return other, true
			case other.covers(one):
				return one, true
			}
		}
	}
	return "", false
}

// dispute names a claim over which two seasons contradict each other. It is empty if there is none.
func dispute(a, b Season) string {
	if c, found := overlap(a.Takes, b.Takes); found {
		return sentences(fmt.Sprintf("both take %s", c), a.Departs, b.Departs)
	}
	for _, pair := range [][2]*Season{{&a, &b}, {&b, &a}} {
		taker, other := pair[0], pair[1]
		if c, found := overlap(taker.Takes, other.Needs); found {
			return sentences(fmt.Sprintf("%s takes %s, which %s needs as in plain Paxos",
				taker.Name, c, other.Name), taker.Departs)
		}
	}
	return ""
}

// sentences joins those that are not empty.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), "; ")
}
