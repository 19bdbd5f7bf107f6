package chapters

import (
	"slices"

	"paxon/internal/tooling/scene"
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
			"Ann has no answer from A. Perhaps A accepted Y in ballot 2, as B did. Then Y is chosen, and "+
				"any other value would break agreement.",
			map[string][]scene.Fact{"A": {inRound("perhaps", "Y", 2)}},
			scene.Quorum{Text: "may have chosen Y", Members: []string{"A", "B"}, Value: "Y"}),
		slide("May X be chosen instead?",
			"Suppose that A accepted X in ballot 1, as C did. Then X would be chosen. Can Ann rule that out?",
			map[string][]scene.Fact{"A": supposed}, choseX),
		slide("Ballot 2 would have found X",
			"Before Bob sent Y, a quorum promised him ballot 2. Any quorum includes A or C. That "+
				"acceptor took X *before* its promise, or it would have refused X. So it would have "+
				"reported X, and Bob would have adopted X.",
			map[string][]scene.Fact{
				"Bob": {inRound("would send", "X", 2)},
				"A":   {supposed[0], {Text: "would report", Values: values("X")}},
			},
			choseX, scene.Quorum{Text: "a quorum that Bob asks", Members: []string{"A", "B"}}),
		slide("But ballot 2 carries Y",
			"So ballot 1 has not chosen X, and never will: X is a *leftover*. The highest ballot has "+
				"already checked the ballots below it. That is why Ann adopts its value.",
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

// besideRaft compares Multi-Paxos with Raft. docs/family.md has the same facts.
func besideRaft() []Frame {
	slide := func(title, text string, rows ...[3]string) Frame {
		return Frame{
			Title: title, Text: text, Lines: steadily(true).algorithm(nil, nil),
			Beside: append([][3]string{{"", "Multi-Paxos", "Raft"}}, rows...),
		}
	}
	last := slide("Raft keeps its log in one piece",
		"An *entry* is a command with its term. An earlier term's entry may be replaced although a quorum "+
			"has it. It is chosen only together with one of the leader's own term. Now watch both "+
			"protocols run.",
		[3]string{
			"A server accepts", "any slot, so its log may have holes",
			"only the entry that follows its log",
		},
		[3]string{"Earlier leaders' values", "are sent again, in the new ballot", "keep their term"},
		[3]string{"Chosen is", "each slot by itself", "a prefix, up to an entry of the leader's term"})
	last.Links = []Link{
		{"A living log: Multi-Paxos", "living"},
		{"A living log: Raft", "living=raft"},
		{"The story of Raft", "story=raft"},
	}
	return []Frame{
		slide("Raft has the same plan",
			"*Raft*, by Ongaro and Ousterhout, is the other common protocol for a log. Each server has all "+
				"roles, as in most systems with Multi-Paxos. A leader asks a quorum once, and then needs "+
				"one round trip for each command.",
			[3]string{
				"A leader's number", "a ballot, which belongs to one server",
				"a *term*, in which each server has one vote",
			},
			[3]string{"Once for each leader", "Prepare, Promise", "RequestVote, and its vote"},
			[3]string{"For each command", "Accept, Accepted", "AppendEntries, and its answer"}),
		slide("They differ in who can lead",
			"A new leader must not lose a chosen value. Multi-Paxos brings the values to the leader. Raft "+
				"elects only a leader that has them already. Both rely on the server that two quorums "+
				"share.",
			[3]string{
				"Who can lead", "any server",
				"only one whose log is as up to date as those of a quorum",
			},
			[3]string{"The answer has", "the accepted values", "a vote, and no values"},
			[3]string{
				"Newer is", "the higher ballot, in each slot",
				"the higher last term, and then the longer log",
			}),
		last,
	}
}

// roundZero explains why a leader may skip Prepare.
func roundZero() []Frame {
	plain, fast := logging(true), logging(true).withFall()
	owners := map[string][]scene.Fact{
		"Ann": {{Text: "ballots 1, 3, 5"}}, "Bob": {{Text: "ballots 2, 4, 6"}}, "A": nil, "B": nil, "C": nil,
	}
	empty := []scene.Fact{{Text: "no ballot below 0"}}
	gives := []scene.Fact{{Text: "slot 1:"}, {Text: "Ann came first"}}
	return []Frame{
		{
			Title: "Another way to skip Prepare", Lines: plain.algorithm([]act{preparing}, nil),
			Text: "This chapter goes beyond the textbook, to the paper “Deconstructing Paxos”. Prepare " +
				"finds and stops *lower* ballots, so the lowest ballot of a slot needs none. But that is " +
				"ballot 1, which always belongs to Ann.",
			Scene: cast(owners),
		},
		{
			Title: "Ballot 0 is for any leader", Lines: fast.algorithm([]act{skipping}, plain.lines()),
			Text: "So add a *ballot 0*, with no fixed owner. Now it is the lowest, and it alone may begin " +
				"with Accept. But a ballot must carry just one value. So in each slot, only one proposer " +
				"gets *permission* to use ballot 0.",
			Scene: cast(map[string][]scene.Fact{
				"Ann": {inRound("sends", "Y", 0)}, "A": empty, "B": empty, "C": empty,
			}),
		},
		{
			Title: "Who gets the permission?", Lines: fast.algorithm([]act{permitting}, plain.lines()),
			Text: "In slot 1, A and B accept Ann's value before any other. So they give her permission " +
				"for slot 2. She needs it from a quorum. Each acceptor gives it only once for a slot, " +
				"so Bob cannot get a quorum too.",
			Scene: cast(map[string][]scene.Fact{
				"Ann": {{Text: "slot 2:"}, {Text: "ballot 0"}},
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
		{Role: "Register", Text: "Read: Prepare, the promise, the highest ballot."},
		{Role: "Register", Text: "Write: Accept, by a quorum."},
	}
	swapped := slices.Insert(slices.Clone(stack), 2,
		scene.Line{Role: "Consensus", Text: "With permission: only write, in ballot 0.", Marked: true})
	p := logging(true).withFall()
	return []Frame{
		{
			Title: "Your rules are a register", Parts: stack[2:],
			Lines: p.algorithm([]act{preparing, promising, accepting}, nil),
			Text: "Prepare *reads* a value from the acceptors, and Accept *writes* one. So together they " +
				"act as one shared variable, a *register*. A read or a write fails if it meets a higher " +
				"ballot.",
		},
		{
			Title: "Choosing is one line on top", Parts: stack[1:],
			Lines: p.algorithm([]act{adopting, proposing}, nil),
			Text: "With a register, *consensus* is short: read, and " +
				"then write what you have read. If there was nothing, write your own value.",
		},
		{
			Title: "Ballot 0 changes one part", Parts: swapped, Lines: p.algorithm([]act{skipping}, nil),
			Text: "The button “Allow ballot 0” *swapped* one part: it put in another consensus, which may " +
				"write without reading. The register only had to give the permission. The log still runs " +
				"one consensus for each slot.",
		},
		{
			Title: "Each variant is a swap", Parts: swapped, Lines: p.algorithm(nil, nil),
			Text: "That is the insight of the paper “Deconstructing Paxos”. It names its variants after " +
				"the *seasons*. You have just run *Fall*. Another one, Winter, swaps the register for one " +
				"that needs no disk, as long as a quorum never crashes.",
		},
	}
}
