package chapters

func log() Chapter {
	return Chapter{
		Name: "log", Title: "A log of commands",
		protocol: logging(false, "XY", "Z"), may: crashLeader | deliverAll | loseMessages,
		opening: "all all all",
		Setting: "Now Ann and Bob are servers, each with the same database. To stay alike, they must " +
			"apply the *commands* X, Y and Z in one order, a *log*. Each *slot* of the log is a Paxos " +
			"with ballots of its own. Slot 1 has X. Ann leads, and is sending Y for slot 2. Bob waits with " +
			"Z.",
		Task: "Tap Ann to crash her in the middle of slot 2. Then pick the messages, so that Bob finishes " +
			"her work.",
		goals: []goal{
			leaderCrashes(),
			slotHas("Bob fills slot 2 with her Y", 2, "Y",
				"Bob's quorum knew nothing of Y. That is safe too: Y was not chosen."),
			slotHas("Bob fills slot 3 with his Z", 3, "Z", "The slot has another value."),
		},
		Hints: []string{
			"Deliver Y to one acceptor only. Then crash Ann.",
			"Bob must hear from the acceptor that has Y. Then deliver his other messages.",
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
				trial: trial{twoLeaders(), "Ann-A Ann-B Ann-A Ann-B Bob-B Bob-C Bob-B Bob-C"},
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

func noPrepare() Chapter {
	slowly := func(prepared bool) protocol {
		p := steadily(prepared, "X", "YZ")
		p.slow = true
		return p
	}
	return Chapter{
		Name: "no-prepare", Title: "Skip the Prepare?",
		protocol: slowly(false), mend: slowly(true), may: crashLeader | loseMessages,
		Setting: "A *round trip* is a request and its answer, and each slot takes two. But a leader has no " +
			"rival. So here it keeps one ballot for all slots, and sends *only Accept*. You now also " +
			"pass on Ann's message Chosen, which tells Bob what is chosen.",
		Task:  "Make the logs of Ann and Bob differ. Tap Ann to crash her.",
		goals: []goal{annDecides(), bobDiffers()},
		Hints: []string{
			"What does a new leader know of the slots that the old one has filled?",
			"Let Ann decide X. Crash her, and do not deliver Chosen. Then deliver Bob's Accept.",
		},
		Solution: []Step{
			{"A and B choose X, and Ann decides it. Her Chosen is slow.", "Ann-A Ann-B"},
			{"Ann crashes. For all that Bob knows, slot 1 is open.", "crash-Ann"},
			{"His ballot is higher, so Y replaces X.", "Bob-B Bob-C"},
		},
		Outcome: "The new leader overwrote the log",
		Lesson: "A leader does have a rival: the leader before it. Bob never asked what Ann had left " +
			"behind.",
		Question: "What is the cheapest way to mend it?",
		Answers: []Answer{
			{
				Text:  "A new leader first waits for the old one's Chosen",
				Why:   "That message may be lost. No wait tells Bob whether it was ever sent.",
				trial: trial{slowly(false), "Ann-A Ann-B lose-Ann-Bob crash-Ann Bob-B Bob-C"},
			},
			{
				Text: "A leader sends a Prepare in each slot",
				Why: "That is safe, but each slot takes two round trips again. While the leader stays, " +
					"its later Prepares find nothing.",
				trial: trial{logging(true, "XY"), "all all all all"},
			},
			{
				Text: "A new leader sends one Prepare for all slots", Right: true,
				Why: "A Prepare carries no value, so one can serve all open slots. The Promise reports " +
					"what is accepted in each, and holds for all of them. This is *Multi-Paxos*.",
			},
		},
		Rule:   "Multi-Paxos: a new leader sends one Prepare for all slots.",
		Ending: "The attack has failed: Bob has found X. His own commands needed only Accept.",
	}
}

func multiPaxos() Chapter {
	p := steadily(true, "XY", "ZW")
	const late = "all all | crash-Ann Bob-A Bob-B Ann-A"
	return Chapter{
		Name: "multi-paxos", Title: "Multi-Paxos, and Raft",
		protocol: p, may: crashLeader | deliverAll | loseMessages,
		Setting: "This is *Multi-Paxos*, the Paxos of most systems. Phase 1 runs once for each leader, and " +
			"phase 2 once for each slot. Ann has the commands X and Y. Bob has Z and W.",
		Task:  "Fill slots, and watch the table count their round trips. Then crash Ann, and let Bob go on.",
		goals: []goal{acceptAlone(ann), acceptAlone(bob)},
		Hints: []string{
			"Each “Deliver all” is one round trip. A leader's first slot takes two.",
			"Fill two slots. Then tap Ann to crash her, and fill two more.",
		},
		Solution: []Step{
			{"Ann's one Prepare, and then Accept: slot 1 takes two round trips.", "all all"},
			{"The promises hold for slot 2 too, so it takes one.", "all"},
			{"Ann crashes. Bob needs one Prepare, with a higher ballot.", "crash-Ann all all"},
			{"From then on, Accept is enough for him too.", "all"},
		},
		Outcome: "One round trip for a command",
		Lesson:  "Each slot is still a Paxos, so your proof holds. The slots only share their phase 1.",
		Question: "A has promised Bob's ballot 2. Then a late Accept of Ann's ballot 1 reaches A, for a " +
			"slot that is empty there. What does A do?",
		Answers: []Answer{
			{
				Text:  "It accepts, since the slot is empty",
				Why:   "Bob has heard that the slot is empty, and relies on that. So A must refuse.",
				trial: trial{p, late},
			},
			{
				Text: "It refuses, as it has promised", Right: true,
				Why: "The one promise covers each open slot. Once a quorum has promised, Ann can get " +
					"nothing chosen that Bob has not heard of. So he needs no further Prepare.",
			},
			{
				Text: "It accepts, until Bob's Accept arrives",
				Why: "Then Ann's value could be chosen behind Bob's back, as in chapter 5. So A must " +
					"refuse.",
				trial: trial{p, late},
			},
		},
		Rule: "Raft also asks once, but elects only a leader that is up to date.",
	}
}

func parts() Chapter {
	return Chapter{
		Name: "register", Title: "The paper's parts",
		earlier:  logging(true).lines(),
		protocol: logging(true, "XYZW"), may: deliverAll | swapParts,
		Setting: "This log begins with a Prepare in each slot again. The table counts the round trips.",
		Task:    "Fill a slot, and count its round trips. Then allow ballot 0, and fill two slots.",
		goals:   []goal{slotTakes("Fill a slot in two round trips", 2), slotTakes("Fill another in one", 1)},
		Hints: []string{
			"Each “Deliver all” is one round trip: to the acceptors and back.",
			"Allow ballot 0, and fill two slots. The first one earns the permission for the second.",
		},
		Solution: []Step{
			{"Prepare, and then Accept: two round trips for each slot.", "all all"},
			{"Ballot 0 is allowed. The first slot still takes two round trips.", "swap all all"},
			{"That slot has earned Ann the permission, so the next one needs no Prepare.", "all"},
		},
		Outcome:  "Half the round trips",
		Lesson:   "Each slot earns the permission for the next, so a steady leader needs only Accept.",
		Question: "Y is chosen in ballot 0. Then Bob leads, and tries the same slot. What keeps Y safe?",
		Answers: []Answer{
			{
				Text: "No ballot can replace ballot 0",
				Why: "It is the lowest: any other can replace it. Watch Bob's ballot 2 do so, with the " +
					"same value.",
				trial: afterFall(),
			},
			{
				Text:  "Bob uses ballot 0 too",
				Why:   "Only Ann has the permission for this slot. Bob needs a higher ballot.",
				trial: afterFall(),
			},
			{
				Text: "Bob must still send Prepare", Right: true,
				Why: "His ballot is higher. His quorum reports Y, and he adopts it. Your proof holds for " +
					"ballot 0 as for any other.",
			},
		},
		Rule: "Paxos is a few parts, and each can be swapped.",
	}
}
