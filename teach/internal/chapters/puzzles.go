package chapters

import "paxon/internal/tooling/scene"

// splitFive is for five acceptors. C, D and E have chosen Y, and A and B are left with X. Then D and E crash,
// and Ann begins round 3.
const splitFive = "Ann-A Ann-B Ann-C Ann-A Ann-B Bob-C Bob-D Bob-E Bob-C Bob-D Bob-E " +
	"lose crash-D crash-E round-Ann"

// outvoted continues splitFive. The report that is first is also the most frequent one.
func outvoted() trial {
	return trial{three(promises).ofFive(), splitFive + " | Ann-A Ann-B Ann-C Ann-A Ann-B Ann-C"}
}

func puzzleRun() *game {
	c := Chapter{opening: splitFive + " lose"}
	return c.begin(three(paxos).ofFive())
}

// fiveAcceptors is what Ann can find out in puzzleRun.
func fiveAcceptors() *Frame {
	g := puzzleRun()
	shown := scene.Scene{Nodes: []scene.Actor{
		{Name: name(ann), Role: "proposer", Facts: []scene.Fact{{Text: "ballot 3"}}},
	}}
	for _, q := range g.members {
		facts := []scene.Fact{{Text: "silent"}}
		if g.up(q) {
			facts = g.acceptorFacts(q)[1:] // Without the promise.
		}
		shown.Nodes = append(shown.Nodes, scene.Actor{Name: name(q), Role: "acceptor", Facts: facts})
	}
	return &Frame{Scene: shown, Lines: g.algorithm(nil, nil), Run: "Another run, as Ann sees it"}
}

// twoReports is what Ann knows in round 3 of the chapter on the highest round, once B and C have answered.
func twoReports() *Frame {
	return &Frame{
		Scene: cast(map[string][]scene.Fact{
			"Ann": {{Text: "ballot 3"}, {Text: "has 2 answers"}},
			"A":   {{Text: "no answer"}},
			"B":   {inRound("accepted", "Y", 2)},
			"C":   {inRound("accepted", "X", 1)},
		}),
		Lines: three(promises).algorithm(nil, nil), Run: "Ballot 3, as Ann sees it",
	}
}

// afterRoundZero is a slot in which round 0 has chosen Y, as a new leader meets it.
func afterRoundZero() *Frame {
	accepted := []scene.Fact{inRound("accepted", "Y", 0)}
	s := cast(map[string][]scene.Fact{
		"Ann": {inRound("sent", "Y", 0)}, "Bob": {{Text: "wants", Values: values("Z")}},
		"A": accepted, "B": accepted, "C": {{Text: "no value"}},
	}, scene.Quorum{Text: "chose Y in ballot 0", Members: []string{"A", "B"}, Value: "Y"})
	s.Nodes[bob-1].Leads = true
	return &Frame{Scene: s, Lines: logging(true).withFall().algorithm(nil, nil), Run: "Another run"}
}

// afterFall is the run of afterRoundZero, until Bob has filled the slot.
func afterFall() trial {
	p := logging(true, "XY", "Z").withFall()
	return trial{p, "all all | Ann-A crash-Ann Ann-B Bob-B Bob-C Bob-B Bob-C"}
}

func askingOne() protocol {
	p := three(asks)
	p.asksOne = true
	return p
}

// twoLeaders is a log in which both servers propose.
func twoLeaders() protocol {
	p := logging(false, "X", "Z")
	p.leader = false
	return p
}
