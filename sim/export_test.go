package sim

import "paxon/seasons"

// WorldOf is the world of a schedule, before anything has started in it.
func WorldOf(s Schedule) *World { return s.player(seasons.Paxos(), nil).world }
