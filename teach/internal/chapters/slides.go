package chapters

import (
	"slices"

	"paxon/teach/scene"
)

// cast is a scene of those processes that have facts.
func cast(facts map[string][]scene.Fact, sets ...scene.Quorum) scene.Scene {
	s := scene.Scene{Quorums: sets}
	for p := ann; p < firstAcceptor+3; p++ {
		role := "proposer"
		if p >= firstAcceptor {
			role = "acceptor"
		}
		if known, is := facts[name(p)]; is {
			s.Nodes = append(s.Nodes, scene.Actor{Name: name(p), Role: role, Facts: known})
		}
	}
	return s
}

// whyHighest argues from the two reports that Ann has in twoReports.
func whyHighest() []Frame {
	slide := func(title, text string, changed map[string][]scene.Fact, sets ...scene.Quorum) Frame {
		for _, known := range twoReports().Scene.Nodes {
			if changed[known.Name] == nil {
				changed[known.Name] = known.Facts
			}
		}
		return Frame{Title: title, Text: text, Scene: cast(changed, sets...), Lines: twoReports().Lines}
	}
	supposed := []scene.Fact{inRound("suppose", "X", 1)}
	choseX := scene.Quorum{Text: "would have chosen X", Members: []string{"A", "C"}, Value: "X"}
	return []Frame{
		slide("Y may be chosen",
			"Ann has no answer from A. Perhaps A accepted Y in round 2, as B did. Then Y is chosen, and "+
				"any other value would break agreement.",
			map[string][]scene.Fact{"A": {inRound("perhaps", "Y", 2)}},
			scene.Quorum{Text: "may have chosen Y", Members: []string{"A", "B"}, Value: "Y"}),
		slide("May X be chosen instead?",
			"Suppose that A accepted X in round 1, as C did. Then X would be chosen. Can Ann rule that out?",
			map[string][]scene.Fact{"A": supposed}, choseX),
		slide("Round 2 would have found X",
			"Before Bob sent Y, a majority promised him round 2. Any majority includes A or C. That "+
				"acceptor took X *before* its promise, or it would have refused X. So it would have "+
				"reported X, and Bob would have adopted X.",
			map[string][]scene.Fact{
				"Bob": {inRound("would send", "X", 2)},
				"A":   {supposed[0], {Text: "would report", Values: values("X")}},
			},
			choseX, scene.Quorum{Text: "a majority that Bob asks", Members: []string{"A", "B"}}),
		slide("But round 2 carries Y",
			"So round 1 has not chosen X, and never will: X is a *leftover*. The highest round has "+
				"already checked the rounds below it. That is why Ann adopts its value.",
			map[string][]scene.Fact{
				"Ann": {inRound("adopts", "Y", 3)},
				"Bob": {inRound("sent", "Y", 2)},
				"C":   {inRound("accepted", "X", 1), {Text: "a leftover"}},
			}),
	}
}

// whoLeads explains the election, and why it needs no agreement.
func whoLeads() []Frame {
	slide := func(title, text, bobHears string, bobLeads bool) Frame {
		s := scene.Scene{Nodes: []scene.Actor{
			{Name: "Ann", Leads: true, Facts: []scene.Fact{{Text: "comes first"}}},
			{Name: "Bob", Leads: bobLeads, Facts: []scene.Fact{{Text: bobHears}}},
		}}
		if !bobLeads {
			s.Messages = []scene.Message{{Key: "life", From: "Ann", To: "Bob", Kind: "other", Text: "Alive"}}
		}
		return Frame{Title: title, Text: text, Scene: s, Lines: duelling(true).algorithm([]act{leading}, nil)}
	}
	return []Frame{
		slide("Who leads?",
			"The proposers have a fixed order: Ann, then Bob. Ann keeps sending Bob a sign of life. While "+
				"he hears it, he stands back, and she tells him what is chosen. If she is silent for too "+
				"long, he leads.", "hears from Ann", false),
		slide("Must they agree who leads?",
			"No. Picking a leader looks like choosing a value, but a wrong guess does no harm to "+
				"agreement. If Ann is just slow, both lead, and may duel. That costs time, but never "+
				"chooses two values. Once messages are on time again, one leader remains.",
			"hears nothing", true),
	}
}

// roundZero explains why a leader may skip Prepare.
func roundZero() []Frame {
	plain, fast := logging(true), logging(true)
	fast.fall = true
	owners := map[string][]scene.Fact{
		"Ann": {{Text: "rounds 1, 3, 5"}}, "Bob": {{Text: "rounds 2, 4, 6"}}, "A": nil, "B": nil, "C": nil,
	}
	empty := []scene.Fact{{Text: "no round below 0"}}
	gives := []scene.Fact{{Text: "slot 1:"}, {Text: "Ann came first"}}
	return []Frame{
		{
			Title: "Can a leader skip Prepare?", Lines: plain.algorithm([]act{preparing}, nil),
			Text: "Prepare has one job: to find what a *lower* round may have chosen, and to stop that " +
				"round. So the lowest round needs no Prepare. But that is round 1, which always belongs " +
				"to Ann. As a leader, Bob would gain nothing.",
			Scene: cast(owners),
		},
		{
			Title: "Round 0 is for any leader", Lines: fast.algorithm([]act{skipping}, plain.lines()),
			Text: "So add a *round 0*, with no fixed owner. Now it is the lowest, and it alone may begin " +
				"with Accept. But a round must carry just one value. So in each slot, only one proposer " +
				"gets *permission* to use round 0.",
			Scene: cast(map[string][]scene.Fact{
				"Ann": {inRound("sends", "Y", 0)}, "A": empty, "B": empty, "C": empty,
			}),
		},
		{
			Title: "Who gets the permission?", Lines: fast.algorithm([]act{permitting}, plain.lines()),
			Text: "In slot 1, A and B accept Ann's value before any other. So they give her permission " +
				"for slot 2. She needs it from a majority. Each acceptor gives it only once for a slot, " +
				"so Bob cannot get a majority too.",
			Scene: cast(map[string][]scene.Fact{
				"Ann": {{Text: "slot 2:"}, {Text: "round 0"}},
				"Bob": {{Text: "slot 2:"}, {Text: "Prepare first"}},
				"A":   gives, "B": gives, "C": nil,
			}, scene.Quorum{Text: "gave Ann permission for slot 2", Members: []string{"A", "B"}}),
		},
	}
}

// threeParts sorts the rules into the parts of the paper, from the bottom up.
func threeParts() []Frame {
	stack := []scene.Line{
		{Role: "Log", Text: "Get one command chosen in each slot."},
		{Role: "Consensus", Text: "Read. Then write what was read, or else your own value."},
		{Role: "Register", Text: "Read: Prepare, the promise, the highest round."},
		{Role: "Register", Text: "Write: Accept, by a majority."},
	}
	swapped := slices.Insert(slices.Clone(stack), 2,
		scene.Line{Role: "Consensus", Text: "With permission: only write, in round 0.", Marked: true})
	p := logging(true)
	p.fall = true
	return []Frame{
		{
			Title: "Your rules are a register", Parts: stack[2:],
			Lines: p.algorithm([]act{preparing, promising, accepting}, nil),
			Text: "Prepare *reads* a value from the acceptors, and Accept *writes* one. So together they " +
				"act as one shared variable, a *register*. A read or a write fails if it meets a higher " +
				"round.",
		},
		{
			Title: "Choosing is one line on top", Parts: stack[1:],
			Lines: p.algorithm([]act{adopting, proposing}, nil),
			Text: "To get one value chosen is called *consensus*. With a register it is short: read, and " +
				"then write what you have read. If there was nothing, write your own value.",
		},
		{
			Title: "Round 0 changes one part", Parts: swapped, Lines: p.algorithm([]act{skipping}, nil),
			Text: "The button “Allow round 0” *swapped* one part: it put in another consensus, which may " +
				"write without reading. The register only had to give the permission. The log still runs " +
				"one consensus for each slot.",
		},
		{
			Title: "Each variant is a swap", Parts: swapped, Lines: p.algorithm(nil, nil),
			Text: "That is the insight of the paper “Deconstructing Paxos”. It names its variants after " +
				"the *seasons*. You have just run *Fall*. Another one, Winter, swaps the register for one " +
				"that needs no disk, as long as a majority never crashes.",
		},
	}
}
