package setting

import (
	"paxon/internal/killboard/flawed"
	"paxon/seasons/raft"
)

// ofRaft has the searches of Raft. A round is a term. No timer fires, so only Ω makes a process stand.
func ofRaft() []Row {
	return []Row{
		{terms("raft", 3, 2, 1, 0, 2).led(), 31656, 421867, 38, false},
		{terms("raft", 3, 1, 1, 1, 1).led(), 33313, 346590, 34, false},
		{terms("raft", 3, 1, 1, 0, 1), 7032, 63570, 28, false},
		{terms("raft", 3, 1, 2, 0, 1), 290413, 3045022, 44, true},
		{terms("raft", 2, 2, 2, 0, 1, 1), 1958, 8958, 29, false},
		{terms("raft", 2, 2, 2, 1, 1), 8689, 46591, 34, false},
	}
}

func fallenOfRaft() []Fallen {
	forgets := terms(flawed.Prefix+"raft-forgets-vote", 3, 1, 1, 1, 1)
	return []Fallen{{forgets, raft.ElectionSafety, 16, false}}
}

// terms is a search of the broadcast in which p1 and p2 may stand. It has a recovery for each crash.
func terms(variant string, processes, instances, highest, crashes int, broadcasts ...int) Setting {
	s := owners(variant, instances, highest, crashes, broadcasts...)
	s.Processes, s.Elections = processes, []int{1, 1}
	return s
}
