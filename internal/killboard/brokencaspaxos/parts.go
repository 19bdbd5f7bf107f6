package brokencaspaxos

import (
	"fmt"
	"slices"
	"strings"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
)

// Part is a broken CASPaxos. The suite must find one of its properties violated.
type Part struct {
	conformance.Flaw
	// Over breaks a sound Base. Factory is Over of caspaxostest.Built.
	Over        func(on caspaxostest.Base) caspaxostest.Factory
	Factory     caspaxostest.Factory
	Assumptions conformance.Assumptions
}

func part(
	name, broken, source string, over func(on caspaxostest.Base) caspaxostest.Factory,
	properties ...string,
) Part {
	return Part{
		Name: name, Broken: broken, Source: source, Properties: properties,
		Over: over, Factory: over(caspaxostest.Built), Assumptions: conformance.CrashRecovery(),
	}
}

// lost are the properties of which one falls when an acknowledged change is lost.
func lost() []string {
	return []string{
		caspaxostest.Theorem1, caspaxostest.ExactlyOnce, caspaxostest.Linearizability,
		caspaxostest.Removal,
	}
}

// Parts is the gallery.
func Parts() []Part {
	return slices.Concat(rounds(), collections(), memberships(), proposers(), holes(), hygiene())
}

// ByName finds a part of the gallery.
func ByName(name string) (Part, error) {
	var names []string
	for _, p := range Parts() {
		if p.Name == name {
			return p, nil
		}
		names = append(names, p.Name)
	}
	return Part{}, fmt.Errorf("unknown broken CASPaxos %q: expected one of %s", name,
		strings.Join(names, ", "))
}

// rounds are broken in the two phases of a change.
func rounds() []Part {
	return []Part{
		part("cached-over-conflict", "a proposer goes on with a promise that another one has taken away",
			"§2.2.1", CachedOverConflict, lost()...),
		part("disjoint-quorums", "a prepare quorum need not meet an accept quorum", "appendix B",
			DisjointQuorums, lost()...),
		part("one-promise", "one promise is enough", "", OnePromise, lost()...),
		part("minority-accepts", "a change is acknowledged once a single copy has it", "",
			MinorityAccepts, lost()...),
		part("retries-blindly", "a change is applied again although its first attempt was made",
			"the paper is silent on retries", RetriesBlindly, caspaxostest.ExactlyOnce),
		part("reads-without-writing", "a read answers after its prepare, and does not write the state back",
			"§2.2", ReadsWithoutWriting, lost()...),
		part("late-answers", "an answer to an earlier incarnation counts", "trap 1",
			lateAnswers, caspaxostest.Linearizability),
		part("rounds-restart", "each incarnation uses the rounds of the one before",
			"trap 1", RoundsRestart, append(lost(), caspaxostest.Ballots)...),
		part("shows-undurable", "a copy is read before it is durable", "", showsUndurable, lost()...),
		part("silent-recovery", "a process does not announce that it has recovered", "",
			silentRecovery, caspaxostest.Progress, caspaxostest.Membership),
	}
}

// collections are broken in the collection of deleted keys.
func collections() []Part {
	return []Part{
		part("no-age-check", "copies accept messages of proposers that missed a collection",
			"§3.1: lost delete", NoAgeCheck, lost()...),
		part("no-fast-forward", "proposers do not go beyond the rounds that were collected",
			"§3.1: lost update", NoFastForward, lost()...),
		part("collection-by-value", "a copy removes a tombstone whatever its round is", "§3.1",
			collectionByValue, lost()...),
		part("removed-while-promised", "a copy removes a tombstone although it has promised a later round",
			"§3.1", removedWhilePromised, lost()...),
		part("removed-at-a-quorum", "a tombstone is removed once an accept quorum has it", "§3.1",
			RemovedAtAQuorum, lost()...),
		part("collected-in-doubt", "a key is collected although its proposer does not know whether a change "+
			"was made", "§3.1", collectedInDoubt, lost()...),
		part("floor-let-in", "copies accept rounds of the highest number that was collected", "§3.1",
			floorLetIn, lost()...),
		part("never-removes", "no copy removes a tombstone", "", NeverRemoves, caspaxostest.Collection),
	}
}

// memberships are broken in the change of acceptors.
func memberships() []Part {
	return []Part{
		part("one-key-rescan", "a change of membership does not wait until all registers have valid values",
			"§2.3.1", oneKeyRescan, lost()...),
		part("prepare-first", "the prepare quorums grow before the accept quorums, and nothing is made "+
			"valid", "§2.3.1", prepareFirst, lost()...),
		part("no-epoch-check", "copies accept messages of earlier configurations", "", noEpochCheck,
			append(lost(), caspaxostest.Membership)...),
		part("empty-learner", "a learner ignores the pages that it pulls", "§2.3.3", EmptyLearner,
			lost()...),
		part("pulls-once", "a learner does not pull again what has changed since", "§2.3.3",
			pullsOnce, lost()...),
		part("pulls-since-last-page", "a learner does not pull again what changes between two pages",
			"§2.3.3", pullsSinceLastPage, lost()...),
		part("moments-outlive-restarts", "a learner does not notice that a copy has restarted", "§2.3.3",
			momentsOutliveRestarts, lost()...),
		part("keeps-copies", "a process that joins again keeps its old copies", "§2.3.3",
			keepsCopies, lost()...),
		part("never-caught-up", "a learner does not say that it has caught up", "", neverCaughtUp,
			caspaxostest.Membership),
		part("stale-edit", "an edit is applied to the configuration that the process knows", "",
			StaleEdit, caspaxostest.Membership),
		part("lists-less", "a page lacks a key", "", listsLess, caspaxostest.Listing),
	}
}

// proposers are broken in the change of the proposers alone.
func proposers() []Part {
	return []Part{
		part("added-not-awaited", "a collection does not wait for a proposer that was added",
			"§2.3.4, §3.1", addedNotAwaited, lost()...),
		part("keeps-while-away", "a proposer goes on with its changes although it was none for a while", "",
			keepsWhileAway, caspaxostest.ExactlyOnce),
		part("never-asks", "a process does not ask whether it has become a proposer", "", neverAsks,
			caspaxostest.Membership),
		part("keeps-tombstones", "a copy does not ask a proposer to collect its tombstones", "",
			keepsTombstones, caspaxostest.Collection),
	}
}

// holes are broken in how an acceptor gets what it has missed.
func holes() []Part {
	return []Part{
		part("never-fills", "an acceptor does not copy what it has missed", "the paper is silent on holes",
			neverFills, caspaxostest.Wholeness),
		part("fills-collected", "an acceptor copies a state that it has asked for before a collection",
			"§3.1", fillsCollected, lost()...),
	}
}

// hygiene are broken in how they treat their callers.
func hygiene() []Part {
	return []Part{
		part("completes-twice", "done is called twice", "", completesTwice, caspaxostest.DoneOnce),
		part("synchronous", "done is called before the call returns", "", synchronous,
			caspaxostest.DoneLater),
		part("refuses", "a change is refused without a reason", "", refuses,
			caspaxostest.NonTriviality),
		part("mute", "a change is not answered", "", mute, caspaxostest.Progress),
		part("panics", "a process panics when an accept is refused", "", panics, caspaxostest.NoPanic),
		part("chance", "waits come from a source that the seed does not determine", "", chance,
			caspaxostest.Deterministic),
	}
}
