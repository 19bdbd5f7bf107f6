package setting

import "paxon/sim"

// ofMulti are the searches of the seasons multi, two-votes and first-round.
func ofMulti() []Row {
	ofTwo := func(instances int, s Setting) Setting {
		s.Processes, s.Instances = 2, instances
		return s
	}
	leading := func(s Setting, broadcasts, elections []int) Setting {
		s.Broadcasts, s.Elections = broadcasts, elections
		return s
	}
	each, twice := []int{1, 1}, []int{2}
	return []Row{
		{one(Consensus, "multi", 0, 0, 1, 1), 361242, 1489459, 35, true},
		{one(Consensus, "multi", 1, 1, 1), 54166, 207918, 35, false},
		{ofTwo(1, one(Consensus, "multi", 1, 1, 1, 1)), 101904, 473113, 40, false},
		{ofTwo(2, one(Consensus, "multi", 0, 0, 1, 1)), 38024, 128582, 37, false},
		{ofTwo(2, leading(one(Broadcast, "multi", 1, 1, 1), twice, []int{1})), 2068, 5343, 25, false},
		// The same search finds broken/two-votes-unforced.
		{leading(one(Broadcast, "fall+two-votes", 1, 1, 1), twice, twice), 86205, 304786, 30, false},
		{leading(one(Broadcast, "first-round+two-votes", 0, 0, 1), each, each), 10154, 27344, 22, false},
		{one(Consensus, "first-round", 0, 0, 1, 1), 4759, 12229, 22, false},
		{one(Consensus, "first-round", 1, 1, 2), 46527, 126359, 31, false},
	}
}

func fallenOfMulti() []Fallen {
	return []Fallen{
		{one(Consensus, "broken/multi-unbound", 0, 0, 1, 1), sim.WriteCommit, 14, false},
		{one(Consensus, "broken/first-round-again", 1, 1, 2), sim.ConsensusAgreement, 12, false},
	}
}
