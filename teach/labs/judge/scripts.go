package judge

import (
	"fmt"

	"paxon/omega/omegatest"
	"paxon/process"
)

// commits demands that a process writes and reads after a fault.
func commits(demand, fault string, p process.ID) scenario {
	return scenario{
		fmt.Sprintf("%s; %v writes X; until %[2]v has written; %[2]v reads; until %[2]v has read", fault, p),
		demand, p.String() + " has read X",
	}
}

// wholeBallot demands of an acceptor what Paxos needs to decide: it accepts the ballot that it has promised.
func wholeBallot() scenario {
	return scenario{
		"p1 reads in round 1; until p1 has read; p1 writes X in round 1; until p1 has written; " +
			"p1 reads in round 2; until p1 has read",
		works, "p1 has read X",
	}
}

// crashScenarios let each process operate after the crash of each other one.
func crashScenarios(processes int) (all []scenario) {
	for down := range process.ID(processes) {
		for p := range process.ID(processes) {
			if p != down {
				all = append(all, commits(tolerance, fmt.Sprintf("%v crashes", down+1), p+1))
			}
		}
	}
	return all
}

// splitScenarios let both sides of each partition operate. Random runs seldom meet one particular partition.
func splitScenarios(processes int) (all []scenario) {
	for _, orders := range []string{
		"%v writes X; finish; %v reads; finish",
		"%v reads in round 2; finish; %v reads in round 1; finish",
		"%v writes X in round 2; finish; %v writes Y in round 1; finish",
	} {
		for set := 1; set < 1<<processes-1; set++ {
			var sides [2][]any
			for n := range processes {
				sides[set>>n&1] = append(sides[set>>n&1], process.ID(n+1))
			}
			cut := "cut " + fmt.Sprint(sides[1]...) + " |; "
			all = append(all, scenario{orders: cut + fmt.Sprintf(orders, sides[1][0], sides[0][0])})
		}
	}
	return all
}

// apart leaves p2 as the only process that both others reach.
const apart = "cut p1 | p3; "

// pairs are all pairs of operations of p1 and p3, with some orders between them.
func pairs(between string) (all []string) {
	for _, first := range []string{"writes X", "reads"} {
		for _, second := range []string{"reads", "writes Y"} {
			for round := 1; round <= 2; round++ {
				all = append(all, fmt.Sprintf(apart+"p1 %s in round %d; %s; p3 %s in round %d; finish; heal",
					first, round, between, second, 3-round))
			}
		}
	}
	return all
}

func copyScripts() []string {
	return append(append(pairs("finish"), pairs("")...),
		"p1 reads in round 1; finish; p1 writes X in round 1; finish; p2 reads; heal",
		"p1 writes X; finish; cut p1 |; p2 writes Y; finish; mend; p1 reads; heal",
		"p1 reads in round 2; finish; p2 reads in round 1; heal",
		"p1 reads in round 2; finish; p2 writes X in round 1; heal",
		"p1 writes X in round 2; finish; p2 writes X in round 1; heal",
		"p1 writes X in round 1; finish; p2 reads in round 3; finish; p1 writes X in round 2; heal",
		"p1 writes X in round 1; finish; p1 writes X in round 3; finish; p2 writes Y in round 2; heal",
	)
}

func recoveryScripts() []string {
	const restart = "; p2 crashes; p2 recovers"
	return append(append(pairs("until p2 sends to p1"+restart+"; until p1 receives from p2"),
		pairs("finish"+restart)...),
		apart+"p1 writes X; finish; p1 reads; finish"+restart+"; p3 reads; heal",
		apart+"p1 reads; until p2 stores; p2 crashes keeping 1; p2 recovers; finish; heal",
		apart+"p1 writes X; until p2 stores; p2 crashes keeping 1; p2 recovers; finish; heal",
		apart+"p1 writes X in round 1; finish; p1 writes X in round 3; until p2 sends ackWRITE"+restart+
			"; finish; p3 writes Y in round 2; finish; heal",
		apart+"p1 reads; p3 writes X; until p2 sends ackWRITE"+restart+"; finish; p1 reads; finish; heal",
		apart+"p1 writes X; finish"+restart+"; finish"+restart+"; p3 reads; finish; heal",
	)
}

func proposeScripts() []string {
	const (
		leavesX = "p1 proposes X; until p1 sends WRITE; lose all WRITE; " // Only p1 holds X then.
		rival   = "cut p1 |; p3 proposes Y; finish; heal"
	)
	return []string{
		"p1 proposes X; finish; p2 proposes Y; finish; heal",
		"p1 proposes X in round 2; finish; p2 proposes Y in round 1; finish; heal",
		"p1 proposes X; until p1 sends WRITE; lose all WRITE; p2 proposes Y; until p2 decides; cut p1 |; " +
			"p3 proposes Z; finish; heal",
		"p1 proposes X; p2 proposes Y; finish; heal",
		apart + "p1 proposes X; until p2 sends ackREAD; p3 proposes Y; finish; heal",
		"p1 proposes X; until p1 sends WRITE; cut p1 |; p2 proposes Y; finish; heal",
		"p1 proposes X; finish; p1 proposes X; finish; heal",
		leavesX + "p1 proposes X; until p1 decides; " + rival,
		leavesX + leavesX + rival,
	}
}

func linkScripts() []string {
	const send, repeat = "p1 sends to p2; ", "p1 repeats to p2; "
	return []string{
		send + "heal",
		send + "lose from p1; heal",
		send + "double from p1; heal",
		send + "until p2 sends; lose from p2; heal",
		send + "lose from p1; until p1 sends; lose from p1; heal",
		send + "p2 rejects; heal",
		send + "lose from p1; " + send + "heal",
		send + "lose from p1; p1 cancels; until p1 sends; heal",
		send + "until p1 receives; until p1 sends",
		send + "until p1 receives; p1 crashes; p1 recovers; " + send + "heal",
		send + "p2 crashes; until lost; p2 recovers; p2 sends to p1; heal",
		send + repeat + "heal",
		send + "until p1 receives; " + repeat + "heal",
		send + "lose from p1; " + repeat + "heal",
		send + repeat + "lose all from p1; p1 cancels; heal",
		send + repeat + "until p2 sends; lose from p2; heal",
		send + "until p1 receives; p1 crashes; p1 recovers; " + repeat + "heal",
	}
}

// leaderScripts strike each process, because the task leaves the choice of the leader open.
func leaderScripts() (all []string) {
	for _, fault := range []string{
		omegatest.Halt, omegatest.Flap, omegatest.Deafen, omegatest.Mute, omegatest.Stall,
	} {
		for p := range process.ID(3) {
			all = append(all, fmt.Sprintf("until %v elects %v; heal; %[2]v %ss", (p+1)%3+1, p+1, fault))
		}
	}
	return append(all, "until elects; p1 crashes; p1 recovers; heal", "until elects; cut p1 |; finish; heal")
}
