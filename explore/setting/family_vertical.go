package setting

import (
	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

// ofVertical has the searches of Vertical Paxos. Of two processes, each leader is the only member of its
// epochs, so the members of two epochs do not meet.
func ofVertical() []Row {
	timed := pair(Consensus, "vertical", 0, 1, 1)
	timed.Timers = true
	leaders := func(crashes, rounds int) Setting {
		s := pair(Broadcast, "vertical", crashes, rounds)
		s.Broadcasts, s.Elections = []int{1, 1}, []int{1, 1}
		return s
	}
	return []Row{
		{pair(Consensus, "vertical", 1, 1, 1), 87199, 432010, 53, false},
		{pair(Consensus, "vertical", 0, 2, 1), 25366, 145162, 50, false},
		{pair(Consensus, "vertical", 0, 2, 2), 866027, 6329788, 69, true},
		{timed, 1920, 9737, 45, false},
		{one(Consensus, "vertical", 1, 1, 1), 358583, 1397540, 49, true},
		{leaders(0, 2), 93621, 679162, 56, false},
		{leaders(1, 1), 256117, 1466496, 46, true},
	}
}

// fallenOfVertical look past VP1 and VP2, to a decision that a later epoch misses.
func fallenOfVertical() []Fallen {
	misses := func(s Setting, choices int) Fallen {
		s.Variant, s.Property = flawed.Prefix+s.Variant, sim.WriteCommit
		return Fallen{s, sim.WriteCommit, choices, false}
	}
	return []Fallen{
		misses(pair(Consensus, "vertical-last-only", 0, 1, 2), 27),
		misses(pair(Consensus, "vertical-completes-early", 0, 1, 2), 38),
		misses(one(Consensus, "vertical-one-missing", 0, 0, 1, 1), 21),
	}
}

// pair is one with two processes, and a recovery for each crash.
func pair(part Part, variant string, crashes int, rounds ...int) Setting {
	s := one(part, variant, crashes, crashes, rounds...)
	s.Processes = 2
	return s
}
