package chapters

func proven() Chapter {
	return Chapter{
		Name: "paxos", Title: "This is Paxos", Proved: true, puzzle: fiveAcceptors,
		protocol: three(paxos), may: crashAcceptors | restartAcceptors | beginRounds | deliverAll,
		Setting: "Your rules are *Paxos*. Real servers also restart after a crash. An acceptor that " +
			"forgot its promise or its value would break those rules, so it keeps both on disk.",
		Task: "Try your tricks, also crashes and restarts. Let two rounds choose, and see if their " +
			"values can differ.",
		goals: []goal{oneChosen(), chosenAgain()},
		Hints: []string{
			"Take one proposer through Prepare and Accept. Then do so with the other.",
			"A refused proposer needs a new round. A round needs two acceptors that are up.",
		},
		Solution: []Step{
			{"Ann gets promises from A and B, and they choose X.", "Ann-A Ann-B Ann-A Ann-B"},
			{"C knows nothing. But Bob needs a second promise, and B reports X.", "Bob-C Bob-B"},
			{"Bob wanted Y, but his round chooses X again.", "Bob-B Bob-C"},
		},
		Outcome: "The same value, twice",
		Lesson: "Perhaps you were unlucky. Let the simulator try: it loses, doubles and reorders any " +
			"message, and crashes acceptors.",
		Question: "There are five acceptors, and Ann asks them in round 3. A and B report X from round 1. " +
			"C reports Y from round 2. D and E are silent. What must she propose?",
		Answers: []Answer{
			{
				Text: "X, which has more reports",
				Why:  "D and E may have accepted Y in round 2, as C has. Then Y is chosen.",
			},
			{
				Text: "Y, which has the highest round", Right: true,
				Why: "Round 2 may have chosen Y, with C, D and E. Round 1 cannot have chosen X, " +
					"or round 2 would have adopted it. So Y is the only safe value.",
			},
			{
				Text: "Any value, since the reports differ",
				Why:  "A proposer is free only if nobody reports a value. Y may be chosen already.",
			},
		},
		Rule: "Once a value is chosen, every higher round carries it.",
	}
}

func duel() Chapter {
	return Chapter{
		Name: "duel", Title: "The duel",
		protocol: duelling(false), mend: duelling(true), after: whoLeads,
		Setting: "Paxos never chooses two values. But does it always choose one? When an acceptor refuses " +
			"a proposer, that proposer starts again with a higher round. It does not wait for the other " +
			"acceptors, since they may be down.",
		Task:  "Make Ann and Bob spoil each other's rounds.",
		goals: []goal{roundsRefused(3), noneChosen()},
		Hints: []string{
			"An acceptor refuses a round after it has promised a higher one.",
			"Deliver the higher Prepare to two acceptors, and then the lower round to one of them. Repeat.",
		},
		Solution: []Step{
			{"Ann gets her promises. Then Bob gets higher ones.", "Ann-A Ann-B Bob-A Bob-B"},
			{"Ann's Accept is refused. She gets promises for round 3.", "Ann-A Ann-A Ann-B"},
			{"So Bob's Accept is refused. He gets promises for round 4.", "Bob-A Bob-A Bob-B"},
			{"So Ann is refused again. This can go on for ever.", "Ann-A"},
		},
		Outcome: "Safe, but never done",
		Lesson: "Nothing crashed, and still nothing is chosen. No rule can mend that fully. The *FLP " +
			"theorem*, which is not proved here, says: if messages can take any time and one server may " +
			"crash, every safe protocol has a run that never chooses. A rule can only make such runs " +
			"unlikely.",
		Question: "What would help?",
		Answers: []Answer{
			{
				Text: "Only one proposer at a time, a leader", Right: true,
				Why: "If only a *leader* proposes, nobody spoils its rounds.",
			},
			{Text: "Try again faster", Why: "Then each spoils the round of the other even sooner."},
			{Text: "Acceptors stop refusing", Why: "That breaks the promise, and with it agreement."},
		},
		Rule: "Let one leader propose.",
	}
}

func log() Chapter {
	return Chapter{
		Name: "log", Title: "A log of commands",
		protocol: logging(false, "XY", "Z"), may: crashLeader | deliverAll, opening: "all all all",
		Setting: "Now Ann and Bob are servers, each with the same database. To stay alike, they must " +
			"apply the *commands* X, Y and Z in one order, a *log*. Each *slot* of the log is a Paxos " +
			"with rounds of its own. Slot 1 has X. Ann leads, and is sending Y for slot 2. Bob waits with " +
			"Z.",
		Task: "Tap Ann to crash her in the middle of slot 2, so that Bob finishes her work.",
		goals: []goal{
			leaderCrashes(),
			slotHas("Bob fills slot 2 with her Y", 2, "Y",
				"Bob's majority knew nothing of Y. That is safe too: Y was not chosen."),
			slotHas("Bob fills slot 3 with his Z", 3, "Z", "The slot has another value."),
		},
		Hints: []string{
			"Deliver Y to one acceptor only. Then crash Ann.",
			"Bob must hear from the acceptor that has Y. After that, deliver all.",
		},
		Solution: []Step{
			{"Y reaches only A. Then Ann crashes, and Bob takes the lead.", "Ann-A crash-Ann"},
			{"Bob prepares slot 2. A reports Y, so he must adopt it.", "Bob-A Bob-B"},
			{"Y fills slot 2. Bob's own command moves on to slot 3.", "Bob-A Bob-B"},
			{"Slot 3 is free, and Z fills it.", "all all"},
		},
		Outcome: "The log outlives its leader",
		Lesson: "Bob could not know whether Y was chosen, so he finished it. The change of leader needed " +
			"no new rule.",
		Question: "Suppose that Ann was only slow, and still thinks that she leads. What can happen?",
		Answers: []Answer{
			{
				Text: "Two different logs",
				Why: "Each slot is a Paxos, and you have proved that it chooses one value, whoever " +
					"proposes.",
			},
			{
				Text: "A delay, at worst", Right: true,
				Why: "The two may duel, but each slot still gets one command. So Ann and Bob apply the " +
					"same commands in the same order. That is *total order broadcast*.",
			},
		},
		Rule: "Run one Paxos for each slot of a log.",
	}
}

func parts() Chapter {
	return Chapter{
		Name: "register", Title: "A faster log", before: roundZero, puzzle: afterRoundZero, after: threeParts,
		protocol: logging(true, "XYZW"), may: deliverAll | swapParts,
		Setting: "A *round trip* is a request and its answer. The fewer a slot takes, the faster the log.",
		Task:    "Fill a slot, and count its round trips. Then allow round 0, and fill two slots.",
		goals:   []goal{slotTakes("A slot takes two round trips", 2), slotTakes("A slot takes only one", 1)},
		Hints: []string{
			"Each “Deliver all” is one round trip: to the acceptors and back.",
			"Allow round 0, and fill two slots. The first one earns the permission for the second.",
		},
		Solution: []Step{
			{"Prepare, and then Accept: two round trips for each slot.", "all all"},
			{"Round 0 is allowed. The first slot still takes two round trips.", "swap all all"},
			{"That slot has earned Ann the permission, so the next one needs no Prepare.", "all"},
		},
		Outcome:  "Half the round trips",
		Lesson:   "Each slot earns the permission for the next, so a steady leader needs only Accept.",
		Question: "Y is chosen in round 0. Then Bob leads, and tries the same slot. What keeps Y safe?",
		Answers: []Answer{
			{Text: "Nothing can replace round 0", Why: "It is the lowest: any other can replace it."},
			{Text: "Bob uses round 0 too", Why: "Only Ann has the permission for this slot."},
			{
				Text: "Bob must still send Prepare", Right: true,
				Why: "His round is higher. His majority reports Y, and he adopts it. Your proof holds for " +
					"round 0 as for any other.",
			},
		},
		Rule: "Paxos is a few parts, and each can be swapped.",
	}
}
