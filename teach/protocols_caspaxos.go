package teach

import (
	"slices"
	"strings"

	"paxon/sim"
	"paxon/teach/internal/changes"
	"paxon/teach/scene"
)

// The lines of CASPaxos for one key, in the form of protocols.go. They leave out the faster read and the
// filling of holes, which the page does not run. TestEachMistakeOfCASPaxosBreaksARule holds them against the
// gallery of broken parts.
const (
	changeLines = `Proposer, for one function f at a time
Pick a round k of its own. Its turns only grow, even across a crash. Send READ(k) to all copies | READ
s = the state of the highest round in a quorum of ackREADs for k | receive:ackREAD return:read
!Send one WRITE(k, f(s)), even if f(s) = s. Only if no copy has reported a state and f adds none, skip it, ` +
		`but write a tombstone if f has sent a WRITE before | WRITE skips-write
Answer after a quorum of ackWRITEs for k | receive:ackWRITE
!Only then cache the written state as s. The next f needs only a WRITE, in a later turn of k: ` +
		`no rival's round lies between | uses-cache
!After a nack, or any other end of an attempt, drop the cache, and begin again with a READ | abort drops-cache
!A change puts its round into the state as its mark, and keeps the marks of other proposers |
!If s has the mark of any earlier attempt at f, write s unchanged, and answer that attempt's result | ` +
		`finds-mark
!After a crash, give f up, and drop the cache |
` + classicCopy

	collectorLines = `Collector, each step after all have fsynced the one before
!If s is a tombstone, write it back in a round t to all copies, not only to a quorum | ADVANCE
!On ADVANCE, each proposer drops its cache, gets older, and begins again, only in rounds above t: ` +
		`its floor | receive:ADVANCE ADVANCED
!If a proposer then has sent a change that it has not answered, the tombstone stays, with its marks |
!After FORBID, each copy refuses what was sent at a lower age, and while it has no state, all rounds ` +
		`up to t | FORBID FORBIDDEN YOUNGER
!On REMOVE, each copy removes the tombstone of t, unless it has seen a higher round | REMOVE REMOVED
`

	memberLines = `Members
!Agree on one configuration for each epoch. Copies refuse messages of other epochs, and of all ` +
		`but their proposers | MEMBERS ackMEMBERS
!Each quorum for a READ meets each for a WRITE, in its own epoch and in both neighbours |
!An epoch is in force once its quorums for a READ and for a WRITE have fsynced it | INSTALL INSTALLED
!Each of them reports the highest round that it has seen. All later epochs use only rounds above these |
!After that, bring the last chosen state to a quorum for a WRITE. Only then change the quorums again |
!A newcomer begins with no state, even a former member. A read brings it the state. So does a fetch, ` +
		`if each former quorum for a WRITE is one with it |
!A fetch takes the highest state and floor of a quorum for a READ, and fsyncs them unless its own are ` +
		`higher | PULL PAGE CATCH CAUGHT
!In a new epoch, proposers drop their caches, and begin again. One that may have been no proposer gives ` +
		`a sent f up |
!A new epoch ends each collection and fetch. No collection begins until an epoch after the whole change |
`
)

func (k casPaxos) rules(r *Run) (title, text string) {
	title = "CASPaxos"
	if k.broken(r) {
		title += ": this code breaks a rule"
	}
	return title, changeLines + collectorLines + memberLines
}

// amendSigns adds the rule behind the messages of a proposer.
func (casPaxos) amendSigns(r *Run, seen map[string]bool) {
	if seen["ADVANCE"] { // The collector has waited for all copies, and answers nobody.
		delete(seen, "receive:ackWRITE")
	}
	for _, sign := range []string{"READ", "ackREAD", "receive:ackREAD", "WRITE", "receive:ackWRITE"} {
		if seen[sign] {
			seen[changes.Rule(r.session.World())] = true
		}
	}
}

// storyRules leaves out the rules for deletion and for members, unless the run has such a call. The others
// keep the numbers that they have in the handout.
func (casPaxos) storyRules(r *Run, all []scene.Line) (needed []scene.Line) {
	interventions := r.session.Schedule().Interventions
	has := func(calls ...string) bool {
		return slices.ContainsFunc(interventions, func(i sim.Intervention) bool {
			return slices.Contains(calls, i.Message)
		})
	}
	collects, grows := has("delete", "collect"), has("grow")
	for n, line := range all {
		line.Number = n + 1
		switch {
		case strings.HasPrefix(line.Role, "Collector") && !collects:
		case strings.HasPrefix(line.Role, "Members") && !grows:
		default:
			needed = append(needed, line)
		}
	}
	return needed
}
