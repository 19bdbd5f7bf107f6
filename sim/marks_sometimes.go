package sim

import (
	"slices"

	"paxon/seasons"
)

// Part is the part of a composition that runs contain.
type Part string

// The parts that can be run.
const (
	OfBroadcast Part = "tob"
	OfConsensus Part = "consensus"
	OfRegister  Part = "register"
	OfCASPaxos  Part = "caspaxos"
	OfMachine   Part = "machine"
)

// Sometimes lists the marks that runs of a part of a variant must make. It holds for runs with all kinds of
// fault and at least three processes: a thousand of them make each mark with near certainty.
func Sometimes(v seasons.Variant, part Part) []Mark {
	never := excused(v)
	if part == OfConsensus && slices.Contains(v.Relaxes, seasons.LateReads) {
		never = append(never, ReadRefused) // It is rare: the master or READALL rejects an old epoch first.
	}
	return slices.DeleteFunc(marksOf(v, part), func(m Mark) bool {
		return slices.Contains(never, m) || slices.Contains(v.Rare, m.String())
	})
}

// excused are the marks that a season of the variant rules out, or makes rare.
func excused(v seasons.Variant) (marks []Mark) {
	if v.Rows { // It has no registers, sends no decisions, and its log has no holes.
		marks = append(marks, CopiesRetrieved, ReadRefused, WriteRefused, ReadFound,
			ReadAborted, WriteAborted,
			ProposeAborted, DecisionReference, NoOpDecided, PassedOver)
	}
	if v.Preordered {
		marks = append(marks, RunWhole) // Each message has a frame of its own.
	}
	if v.Liars != nil { // No copy rejects, every process counts the votes, and each view has a leader.
		marks = append(marks, ReadRefused, WriteRefused, FastCommitted, FastAborted, DecisionReference,
			Leaderless, NoOpDecided) // Holes are rare.
	}
	if slices.Contains(v.Relaxes, seasons.NoLeader) {
		marks = append(marks, Forwarded, LeaderChanged, Leaderless, SplitLeadership, StalledLeading)
	}
	r := v.Roles
	if r == nil || r.Assisted() {
		return marks
	}
	if len(r.Proposers) == 1 { // The leader has no rival, and must not fail.
		marks = append(marks, WriteAborted, SplitLeadership, StalledLeading)
	}
	if !slices.ContainsFunc(r.Acceptors, r.Keeps) { // Decisions go to processes without copies.
		marks = append(marks, DecisionReference)
	}
	if r.Processes(3) > 3 {
		marks = append(marks, Blackout)
	}
	return marks
}

func marksOf(v seasons.Variant, part Part) []Mark {
	required := registerMarks(v)
	switch part {
	case OfCASPaxos:
		return []Mark{
			Resent, Stale, Restarted, Blackout, CrashedWriting, PutLost, PutKept, EarlierEpoch,
			ProposersChanged, GatewayChanged, ChangeCutOff, AddedCollects, CopyAsksToBury, TombstoneKept,
		}
	case OfMachine:
		return []Mark{Truncated} // See SometimesInMachines.
	case OfRegister:
		return append(required, ReadFound, ReadAborted, WriteAborted)
	case OfConsensus:
		return append(required, consensusMarks(v)...)
	case OfBroadcast:
		required = append(required, ReadFound, ReadAborted, WriteAborted)
		return append(append(required, consensusMarks(v)...), broadcastMarks(v)...)
	}
	return nil
}

// registerMarks are those of copies, of recovery and of storage, in runs of any part.
func registerMarks(v seasons.Variant) []Mark {
	var marks []Mark
	if v.Recovers {
		marks = append(marks, Restarted)
	}
	if v.Recovers && v.Crashes == nil {
		marks = append(marks, Blackout)
	}
	switch {
	case v.Memory:
		return marks // See SometimesInMemory.
	case v.Disks:
		return append(marks, OthersFound)
	case v.Storage == seasons.Stable:
		marks = append(marks, CopiesRetrieved, CrashedWriting, PutLost, PutKept)
	case v.Recovers:
		marks = append(marks, AttemptAgain)
	}
	return append(marks, ReadRefused, WriteRefused)
}

func consensusMarks(v seasons.Variant) []Mark {
	if v.Permission {
		return []Mark{ProposeAborted, FastCommitted, FastAborted}
	}
	return []Mark{ProposeAborted}
}

func broadcastMarks(v seasons.Variant) []Mark {
	marks := []Mark{
		NoOpDecided, Forwarded, PushedBack, Pulled, Updated, PassedOver, ClientExpired, PoolFull,
		RunWhole, RunInParts, Resent, LeaderChanged, SplitLeadership,
	}
	if v.Disks {
		marks = append(marks, DecisionValue, DiskGone)
	} else {
		marks = append(marks, DecisionReference)
	}
	if !v.Disks || v.MajorityLeads {
		marks = append(marks, Leaderless)
	}
	if v.Recovers {
		marks = append(marks, Stale, SomeGone)
	}
	if v.Storage == seasons.Stable {
		marks = append(marks, HistoryRetrieved, Checkpointed)
		if !v.Disks {
			marks = append(marks, StalledLeading)
		}
	}
	if v.Storage == seasons.Stable || !v.Recovers {
		marks = append(marks, Truncated)
	}
	return marks
}
