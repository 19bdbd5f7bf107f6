package setting

import (
	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

// ofRoles are searches with separate roles. With heartbeats, a client asks for a response that is overdue,
// and an acceptor forgets.
func ofRoles() []Row {
	return []Row{
		{requested("roles=c.p.a.a.a.l.l", 7, 0), 1748, 4887, 25, false},
		{requested("roles=c.p.a.l", 4, 0, 0, 1, 0, 2), 66240, 358378, 36, false},
		{requested("roles=c.pl.a", 3, 1, 0, 1), 14025, 63294, 29, false},
		{lateRival("roles=p.p.a.l"), 394879, 1427160, 47, true},
	}
}

// requested is a search in which p1 broadcasts one message, and p1 and p2 elect a proposer.
func requested(variant string, processes, crashes int, beats ...int) Setting {
	return Setting{
		Variant: variant, Part: Broadcast, Processes: processes, Rounds: []int{1}, Instances: 1,
		Broadcasts: []int{1}, Elections: []int{1, 1}, Beats: beats, Crashes: crashes, Recoveries: crashes,
	}
}

// lateRival is a search in which p2 proposes in an instance that p1 has decided and the acceptor forgotten.
func lateRival(variant string) Setting { return requested(variant, 4, 0, 1, 0, 0, 1) }

func fallenOfRoles() []Fallen {
	return []Fallen{
		{Setting: lateRival(flawed.Prefix + "roles-answers-as-new"), Violates: sim.WriteCommit, Choices: 22},
	}
}
