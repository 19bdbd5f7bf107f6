//go:build long

package tobtest_test

import (
	"time"

	"paxon/process"
)

// The times of the Raft paper. An election time-out is drawn from 150 to 300 ms.
const (
	raftInterval = 75 * time.Millisecond
	raftTimeout  = 150 * time.Millisecond
)

// The kinds of Raft's notes.
const (
	heartbeat = iota + 1
	heartbeatAck
	askPreVote
	preVote
	askVote
	vote
	newerTerm
)

// raft is Raft's election, with pre-vote and check-quorum. It stores no vote, because Paxos stays safe with
// two leaders in a term.
type raft struct {
	*elector
	term     uint64
	votedFor process.ID
	awaits   uint8 // The kind of note that it counts, 0 for a follower.

	elapsed, due time.Duration // Of the election timer.
}

func newRaft(e *elector) election {
	r := &raft{elector: e}
	r.resetTimer()
	return r
}

func (r *raft) resetTimer() {
	r.elapsed = 0
	r.due = raftTimeout + time.Duration(r.host.Rand.Int64N(int64(raftTimeout)))
}

// ask sends a request to the other processes, and begins to count a kind of answer.
func (r *raft) ask(request note, answer uint8) {
	r.awaits = answer
	r.countAnew()
	r.resetTimer()
	r.tellOthers(request)
}

func (r *raft) follow(p process.ID) {
	r.leader, r.awaits = p, 0
	r.resetTimer()
}

func (r *raft) tick() {
	switch {
	case r.leads() && r.elapsed < raftTimeout:
		r.tellOthers(note{heartbeat, r.term})
	case r.leads() && r.hasQuorum():
		r.ask(note{heartbeat, r.term}, heartbeatAck)
	case r.leads():
		r.follow(0)
	case r.elapsed >= r.due:
		r.leader = 0
		r.ask(note{askPreVote, r.term}, preVote)
	}
	wait := min(raftInterval, r.due-r.elapsed)
	r.elapsed += wait
	r.host.Clock.After(wait, r.tick)
}

func (r *raft) Receive(from process.ID, n note) bool {
	if n.Term > r.term {
		r.term, r.leader, r.votedFor, r.awaits = n.Term, 0, 0, 0
	}
	switch {
	case n.Term < r.term:
		r.net.Send(from, note{newerTerm, r.term})
	case n.Kind == r.awaits:
		r.count(from)
		r.advance()
	default:
		r.answer(from, n.Kind)
	}
	return true
}

// advance takes a candidate with a quorum to its next phase.
func (r *raft) advance() {
	switch {
	case !r.hasQuorum():
	case r.awaits == preVote:
		r.term++
		r.votedFor = r.net.Self()
		r.ask(note{askVote, r.term}, vote)
	case r.awaits == vote:
		r.leader = r.net.Self()
		r.ask(note{heartbeat, r.term}, heartbeatAck)
	}
}

func (r *raft) answer(from process.ID, request uint8) {
	hearsLeader := r.leads() || r.leader != 0 && r.elapsed < raftTimeout
	mayVote := r.votedFor == 0 || r.votedFor == from
	switch {
	case request == askPreVote && !hearsLeader && r.eligible(from):
		r.net.Send(from, note{preVote, r.term})
	case request == askVote && mayVote:
		r.votedFor = from
		r.resetTimer()
		r.net.Send(from, note{vote, r.term})
	case request == heartbeat:
		r.follow(from)
		if r.eligible(from) {
			r.net.Send(from, note{heartbeatAck, r.term})
		}
	}
}
