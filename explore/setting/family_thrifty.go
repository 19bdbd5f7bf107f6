package setting

import (
	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

// ofThrifty has the searches of thrifty, hash and told. The first two widen only where timers fire. As a
// proposer, p3 reads the hash that it got from p1.
func ofThrifty() []Row {
	widening := func(s Setting) Setting {
		s.Timers, s.Instances = true, 1
		return s
	}
	told := func(processes, crashes int) Setting {
		s := one(Broadcast, "told", crashes, crashes, 1)
		s.Processes, s.Broadcasts, s.Elections = processes, []int{1, 1}, []int{1, 1}
		return s
	}
	four := one(Consensus, "hash", 0, 0, 1, 0, 1)
	four.Processes = 4
	return []Row{
		{widening(one(Consensus, "thrifty", 0, 0, 1, 1)), 47328, 139616, 30, false},
		{widening(lone("thrifty")), 30369, 111336, 26, false},
		{one(Consensus, "hash", 0, 0, 1, 0, 1), 18909, 60088, 28, false},
		{widening(one(Consensus, "hash", 0, 0, 1, 0, 1)), 209594, 751402, 34, true},
		{one(Consensus, "hash", 1, 1, 1, 0, 1), 2192989, 8383483, 43, true},
		{four, 807180, 3014460, 40, true},
		{told(2, 0), 3027, 6749, 26, false},
		{told(2, 1), 158840, 575844, 34, true},
		{told(3, 0), 1079659, 2763413, 38, true},
	}
}

func fallenOfThrifty() []Fallen {
	return []Fallen{
		{one(Consensus, flawed.Prefix+"hash-read-as-empty", 0, 0, 1, 0, 1), sim.WriteCommit, 16, false},
		{one(Consensus, flawed.Prefix+"hashes-are-learned", 0, 0, 1, 0, 1), sim.WriteCommit, 14, false},
	}
}
