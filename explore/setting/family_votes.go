package setting

import (
	"paxon/consensus/votes"
	"paxon/internal/killboard/flawed"
)

func ofVotes() []Row {
	told := lone("votes")
	told.Instances = 1
	permitted := lone("fall+votes")
	permitted.Broadcasts, permitted.Crashes, permitted.Recoveries = []int{2}, 0, 0
	rivals := colliding("fast", 2, 1, 0).votesLate()
	rivals.Elections = []int{1, 1}
	return []Row{
		{told, 29575, 126973, 24, false},
		{permitted, 25576, 84166, 28, true},
		{colliding("fast", 3, 1, 0), 22189, 139527, 22, false},
		{colliding("fast=uncoordinated", 3, 1, 0), 4609, 37661, 24, false},
		{colliding("fast", 2, 1, 1), 2974, 11551, 19, false},
		{colliding("fast", 2, 2, 0).votesLate(), 6585, 26353, 31, false},
		{colliding("fast", 3, 2, 0), 295601, 2241437, 32, true},
		{colliding("fast=uncoordinated", 3, 2, 0), 20289, 284461, 35, true},
		{colliding("fast=uncoordinated", 3, 1, 1), 345121, 3702203, 33, true},
		{rivals, 175310, 899510, 31, true},
		// In these a fast quorum is not all acceptors.
		{colliding("fast+quorums=3:1:2", 3, 1, 0).votesLate(), 47875, 236597, 28, true},
		{colliding("fast=uncoordinated", 4, 1, 0), 312130, 4604875, 36, true},
		{colliding("fast+roles=cpl.c.a.a.a.a", 6, 1, 0), 115912, 863031, 34, true},
	}
}

func fallenOfVotes() []Fallen {
	return []Fallen{{colliding(flawed.Prefix+"fast-recovery-learns", 3, 1, 0), votes.Learned, 12, false}}
}

// colliding is a search in which p1 may lead, and p1 and p2 broadcast one message each. Only rounds of number
// 0 get through: offers and recoveries.
func colliding(variant string, processes, instances, crashes int) Setting {
	s := one(Broadcast, variant, crashes, crashes, 0)
	s.Processes, s.Instances, s.Broadcasts, s.Elections = processes, instances, []int{1, 1}, []int{1}
	return s
}

// votesLate lets a leader lose its patience at any time, and read in round 1.
func (s Setting) votesLate() Setting {
	s.Timers, s.Rounds = true, []int{1}
	return s
}
