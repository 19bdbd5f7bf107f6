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
func fiveAcceptors(*Chapter) *Frame {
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

// beforeTheTask is a chapter's run as its opening leaves it.
func beforeTheTask(c *Chapter) *Frame {
	g := c.begin(c.protocol)
	g.lose(letter.request)
	g.shoot()
	return &g.frames[0]
}
