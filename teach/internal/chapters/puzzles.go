package chapters

import "paxon/teach/scene"

// puzzleRun has five acceptors. C, D and E have chosen Y, and A and B are left with X. Then D and E crash,
// and Ann begins round 3.
func puzzleRun() *game {
	c := Chapter{opening: "Ann-A Ann-B Ann-C Ann-A Ann-B Bob-C Bob-D Bob-E Bob-C Bob-D Bob-E " +
		"crash-D crash-E round-Ann lose"}
	p := three(paxos)
	p.acceptors, p.quorum = 5, 3
	return c.begin(p)
}

// fiveAcceptors is what Ann can find out in puzzleRun.
func fiveAcceptors() *Frame {
	g := puzzleRun()
	shown := scene.Scene{Nodes: []scene.Actor{
		{Name: name(ann), Role: "proposer", Facts: []scene.Fact{{Text: "round 3"}}},
	}}
	for _, q := range g.members {
		facts := []scene.Fact{{Text: "silent"}}
		if g.up(q) {
			facts = g.acceptorFacts(q)[1:] // Without the promise.
		}
		shown.Nodes = append(shown.Nodes, scene.Actor{Name: name(q), Role: "acceptor", Facts: facts})
	}
	return &Frame{Scene: shown, Lines: g.algorithm(nil, nil)}
}

// twoReports is what Ann knows in round 3 of the chapter on the highest round, once B and C have answered.
func twoReports() *Frame {
	return &Frame{
		Scene: cast(map[string][]scene.Fact{
			"Ann": {{Text: "round 3"}, {Text: "has 2 answers"}},
			"A":   {{Text: "no answer"}},
			"B":   {inRound("accepted", "Y", 2)},
			"C":   {inRound("accepted", "X", 1)},
		}),
		Lines: three(promises).algorithm(nil, nil),
	}
}

// afterRoundZero is a slot in which round 0 has chosen Y, as a new leader meets it.
func afterRoundZero() *Frame {
	accepted := []scene.Fact{inRound("accepted", "Y", 0)}
	s := cast(map[string][]scene.Fact{
		"Ann": {inRound("sent", "Y", 0)}, "Bob": {{Text: "wants", Values: values("Z")}},
		"A": accepted, "B": accepted, "C": {{Text: "no value"}},
	}, scene.Quorum{Text: "chose Y in round 0", Members: []string{"A", "B"}, Value: "Y"})
	s.Nodes[bob-1].Leads = true
	p := logging(true)
	p.fall = true
	return &Frame{Scene: s, Lines: p.algorithm(nil, nil)}
}
