package setting

// ofCheap has the searches of Cheap Paxos. A proposer asks the auxiliary p2 only when a timer fires. In a
// search of the broadcast, each leader may demote the other main process.
func ofCheap() []Row {
	timed := one(Consensus, "cheap", 0, 0, 1, 0, 1)
	timed.Timers = true
	leaders := func(variant string, each ...int) Setting {
		return Setting{
			Variant: variant, Part: Broadcast, Processes: 3, Rounds: []int{1}, Instances: 2,
			Broadcasts: each, Elections: each,
		}
	}
	standsIn, restarts := leaders("cheap", 1), leaders("cheap+fall", 1)
	standsIn.Timers, standsIn.Beats = true, []int{1}
	restarts.Crashes, restarts.Recoveries, restarts.Beats = 1, 1, []int{1}
	return []Row{
		{timed, 47328, 139616, 30, false},
		{leaders("cheap", 1, 0, 1), 67501, 220403, 40, false},
		{standsIn, 30881, 78339, 40, false},
		{restarts, 90856, 377847, 42, true},
	}
}
