package setting

import (
	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

// ofMencius has the searches of Mencius. Without an election, no process revokes the instance of another.
func ofMencius() []Row {
	timed := owners("mencius", 2, 1, 0, 1, 1).led()
	timed.Timers = true
	return []Row{
		{owners("mencius", 2, 1, 0, 1, 1).led(), 3060, 7452, 30, false},
		{timed, 160177, 488618, 35, true},
		{owners("mencius", 3, 0, 1, 1, 1), 10853, 28674, 30, false},
		{owners("mencius", 2, 1, 1, 1, 1).led(), 308533, 958512, 43, true},
		{owners("mencius", 2, 0, 0, 0, 1, 0), 494, 1274, 23, false},
		{owners("mencius", 2, 1, 0, 0, 1, 0).led(), 109238, 374663, 39, true},
	}
}

// fallenOfMencius look past ME1, to a skipped instance that decides a batch.
func fallenOfMencius() []Fallen {
	usurps := owners(flawed.Prefix+"mencius-usurps", 2, 1, 0, 1, 1)
	usurps.Elections = []int{0, 1}
	forgets := owners(flawed.Prefix+"mencius-forgets", 2, 0, 1, 1, 1)
	forgets.Property = sim.ConsensusAgreement
	hasty := owners(flawed.Prefix+"mencius-hasty", 2, 0, 1, 1, 1)
	hasty.Without = []string{"storage"} // The CLAIM must arrive during the fsync of the reservation.
	return []Fallen{
		{usurps, sim.ConsensusAgreement, 14, false},
		{forgets, sim.ConsensusAgreement, 12, false},
		{hasty, sim.ConsensusAgreement, 11, false},
	}
}

// owners is a search of the broadcast without a leader. It has a process for each number of broadcasts, and a
// recovery for each crash.
func owners(variant string, instances, rounds, crashes int, broadcasts ...int) Setting {
	s := one(Broadcast, variant, crashes, crashes, rounds)
	s.Processes, s.Instances, s.Broadcasts, s.Elections = len(broadcasts), instances, broadcasts, []int{0}
	return s
}

// led lets p1 become the leader.
func (s Setting) led() Setting {
	s.Elections = []int{1}
	return s
}
