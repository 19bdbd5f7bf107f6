package setting

import (
	"paxon/internal/killboard/flawed"
	"paxon/seasons/raft"
)

// ofRaft has the searches of Raft. A round is a term. No timer fires, so only Ω makes a process stand.
func ofRaft() []Row {
	return []Row{
		{terms("raft", 3, 2, 1, 0, 2).led(), 43543, 588577, 38, false},
		{terms("raft", 3, 1, 1, 1, 1).led(), 42099, 454028, 34, false},
		{terms("raft", 3, 1, 1, 0, 1), 8962, 83616, 29, false},
		{terms("raft", 3, 1, 2, 0, 1), 346664, 3809463, 44, true},
		{terms("raft", 2, 2, 2, 0, 1, 1), 2009, 9294, 29, false},
		{terms("raft", 2, 2, 2, 1, 1), 9536, 53670, 35, false},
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
