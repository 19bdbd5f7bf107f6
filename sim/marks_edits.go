package sim

import (
	"slices"

	"paxon/process"
	"paxon/tob"
)

// EditMark is a Mark of runs with edits.
type EditMark uint8

// The marks of edits.
const (
	EditAcknowledged EditMark = iota // An edit ended without an error.
	EditRejected                     // An edit ended with a tob.EditError.
	EditsConcurrent                  // An edit began while another was in flight.
	EditOrphaned                     // A configuration was delivered after an editor had crashed.
	RetiredNamed                     // An edit tried to add a process that had left.
	MemberAdded                      // A learner became a member.
	MemberDemoted                    // A member became a learner.
	DeadReplaced                     // A member that was down for good was removed.
	LeaderRemoved                    // A process that led was no member any more.
	AllMoved                         // All members were replaced in one step.
	LeaderPreferred                  // A configuration preferred another leader, among the same members.
	WindowChanged                    // A configuration had another window.
	ClientsChanged                   // A configuration remembered another number of clients.
	ToldRemoved                      // A process found out by itself that it had left.
	AmongStrangers                   // All processes that a member knows of have left.
	BaseTaken                        // A newcomer skipped the history that was truncated.
	StartedTableless                 // It restarted before its first checkpoint.

	newcomerVotes  // With Config.Joins: a steward has promoted a process that has joined.
	spareVotes     // A spare has replaced a member.
	successorVotes // A process has replaced the member with its name.
	joinerGivenUp  // A steward has taken a newcomer out of the target again.
	editMarks
)

// String names what happened.
func (m EditMark) String() string {
	return [...]string{
		EditAcknowledged: "edit acknowledged",
		EditRejected:     "edit rejected",
		EditsConcurrent:  "two edits in flight",
		EditOrphaned:     "editor crashed",
		RetiredNamed:     "retired number tried again",
		MemberAdded:      "learner promoted",
		MemberDemoted:    "member demoted",
		DeadReplaced:     "dead member removed",
		LeaderRemoved:    "leader removed",
		AllMoved:         "all members replaced at once",
		LeaderPreferred:  "leader moved",
		WindowChanged:    "window changed",
		ClientsChanged:   "limit of clients changed",
		ToldRemoved:      "process heard of its removal",
		AmongStrangers:   "member away while all others left",
		BaseTaken:        "BASE taken",
		StartedTableless: "start without a table",
		newcomerVotes:    "newcomer promoted",
		spareVotes:       "spare replaced a member",
		successorVotes:   "member replaced under its name",
		joinerGivenUp:    "promotion postponed",
	}[m]
}

// EditMarks counts how often each EditMark was made.
type EditMarks struct{ tally[EditMark] }

// Add adds the counts of o.
func (m *EditMarks) Add(o *EditMarks) { m.add(&o.tally) }

// mark marks how a configuration differs from the one before.
func (e *editing) mark(last, c tob.Configuration) {
	before, now := bitsOf(last.Members), bitsOf(c.Members)
	leads := func(p process.ID) bool { return e.world.Host(p).up && e.world.Host(p).leader == p }
	orphaned := func(call *editCall) bool { return !call.closed && !call.ended && !e.waits(call) }
	for mark, made := range [...]bool{
		EditOrphaned:    slices.ContainsFunc(e.calls, orphaned),
		MemberAdded:     now&^before != 0,
		MemberDemoted:   before&^now&bitsOf(c.Learners) != 0,
		DeadReplaced:    before&^now&e.outage().dead != 0,
		LeaderRemoved:   slices.ContainsFunc(processesOf(before&^now), leads),
		AllMoved:        before&now == 0,
		LeaderPreferred: before == now && c.Leader.Process != last.Leader.Process,
		WindowChanged:   c.Limits.Window != last.Limits.Window,
		ClientsChanged:  c.Limits.Clients != last.Limits.Clients,
	} {
		if made {
			e.world.edits.make(EditMark(mark))
		}
	}
}

// markStrangers marks the members that must learn of all their peers from strangers.
func (e *editing) markStrangers() {
	for _, p := range e.chain.latest().Members {
		if h := e.world.Host(p); h.up {
			known := broadcastOf(h).Configurations.All()
			stays := func(q process.ID) bool { return q != p && !e.left[q] }
			if len(known) > 1 && !slices.ContainsFunc(known, stays) {
				e.world.edits.make(AmongStrangers)
			}
		}
	}
}
