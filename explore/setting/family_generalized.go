package setting

import "paxon/seasons/generalized"

// ofGeneralized are the searches of the season generalized. The messages of p1 and p2 conflict.
func ofGeneralized() []Row {
	crashing := sealing(offering("generalized", 2, 1, 1))
	crashing.Crashes, crashing.Recoveries = 1, 1
	rivals := recovering("generalized", 2)
	rivals.Elections = []int{1, 1}
	return []Row{
		{offering("generalized", 2, 1, 1, 1), 24599, 171777, 39, false},
		{offering("generalized=centered", 2, 1, 1, 1), 9199, 47655, 35, false},
		{offering("generalized=unique", 2, 1, 1, 1), 13933, 75214, 34, false},
		{sealing(offering("generalized", 2, 2, 1)), 15369, 76953, 49, false},
		{sealing(offering("generalized", 2, 1, 1, 1)), 203119, 1446461, 44, true},
		{crashing, 83043, 456739, 37, true},
		{offering("generalized=seal-1", 2, 3, 2), 42306, 202238, 58, true},
		{offering("generalized=seal-1+roles=pal.a.a", 3, 1, 1, 1), 315350, 1812624, 45, true},
		{rivals, 63243, 640506, 36, true},
		// In these a read quorum or a fast quorum is not all acceptors, or neither is.
		{recovering("generalized", 3), 64468, 489697, 40, true},
		{recovering("generalized", 4), 2967059, 30550430, 58, true},
		{recovering("generalized+quorums=2:2:p2.p3", 3), 70559, 560689, 41, true},
		{recovering("generalized+quorums=3:1:2", 3), 27880, 254869, 43, true},
		{recovering("generalized=centered+quorums=3:1:2", 3), 41457, 387472, 38, true},
		{recovering("generalized=unique", 3), 173625, 1511984, 35, true},
		{sealing(recovering("generalized+quorums=3:1:2", 3)), 233477, 2452941, 51, true},
		{sealing(recovering("generalized=centered+quorums=3:1:2", 3)), 501653, 5676555, 46, true},
		{sealing(recovering("generalized=unique", 3)), 1663055, 16776399, 43, true},
	}
}

func fallenOfGeneralized() []Fallen {
	return []Fallen{
		{sealing(offering("broken/generalized-seal-drops", 2, 1, 0, 1)), generalized.Delivery, 24, false},
	}
}

// offering is a search of total order broadcast in which p1 may lead.
func offering(variant string, processes, instances int, broadcasts ...int) Setting {
	return Setting{
		Variant: variant, Part: Broadcast, Processes: processes, Rounds: []int{1}, Instances: instances,
		Broadcasts: broadcasts, Elections: []int{1},
	}
}

// recovering is a search of a collision and its recovery. Messages become stable, and get no positions.
func recovering(variant string, processes int) Setting {
	s := offering(variant, processes, 1, 1, 1)
	s.Rounds = []int{0}
	return s
}

// sealing lets the leader run out of patience, and so seal, at any time.
func sealing(s Setting) Setting {
	s.Timers = true
	return s
}
