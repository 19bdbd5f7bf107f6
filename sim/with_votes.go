package sim

import (
	"paxon/consensus/votes"
	"paxon/process"
	"paxon/register"
)

// ownerless reports whether a round belongs to all processes, as a fast round does.
func ownerless(k register.Round) bool { return votes.Fast(k) }

// vote marks a message if it is a vote that names its value by reference.
func (m *Marks) vote(body process.Message) {
	if v, is := body.(votes.Vote); is && len(v.Value) == 0 {
		m[DecisionReference]++
	}
}
