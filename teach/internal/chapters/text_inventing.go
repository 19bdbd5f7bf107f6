package chapters

// Moves that several chapters use.
const (
	// stale lets both proposers finish Prepare before an Accept arrives.
	stale = "Ann-A Ann-B | Bob-B Bob-C Ann-A Ann-B Bob-B Bob-C"
	// leftAtC leaves X at C, chooses Y, and begins round 3.
	leftAtC = "Ann-B Ann-C Ann-C Bob-A Bob-B Bob-A Bob-B lose round-Ann"
)

// problem is the first screen. Nobody plays it: the page shows its solution.
func problem() Chapter {
	return Chapter{
		protocol: anyOf(1, 3),
		Setting:  "Ann and Bob send their values to three servers.",
		Solution: []Step{
			{"A hears Ann first, and tells her: it is X.", "Ann-A"},
			{"C hears Bob first, and tells him: it is Y.", "Bob-C"},
			{"The rest comes too late. Ann acts on X, and Bob on Y: they disagree.", "all"},
		},
	}
}

func oneServer() Chapter {
	return Chapter{
		Name: "one-server", Title: "Let one server decide",
		protocol: anyOf(1, 1), mend: anyOf(2, 4), may: crashAcceptors,
		Setting: "To agree on one value is called *consensus*. The clients Ann and Bob are *proposers*: " +
			"each sends its value in an *Accept* to the server A, an *acceptor*. The first value that " +
			"arrives is *chosen*. A proposer that hears of it *decides* it.",
		Task: "You are the network: tap a request to deliver it. Its answer returns by itself. Tap A to " +
			"crash it. Leave just one proposer with an answer.",
		goals: []goal{oneLearns(), otherNeverLearns()},
		Hints: []string{"Deliver just one of the two messages.", "Then crash A, before the other arrives."},
		Solution: []Step{
			{"Ann's message arrives. X is chosen, and Ann decides it.", "Ann-A"},
			{"A crashes. Nobody is left to answer Bob.", "crash-A"},
		},
		Outcome: "One crash stops everything",
		Lesson: "A process that finds out what is chosen is a *learner*. Here each proposer is one. A " +
			"single acceptor never disagrees with itself. But when it is down, no learner can decide.",
		Question: "What would mend it?",
		Answers: []Answer{
			{
				Text:  "After a time-out, each proposer uses its own value",
				Why:   "Then Ann acts on X and Bob on Y. Silence does not tell what was chosen.",
				trial: trial{anyOf(1, 1), "Ann-A crash-A Bob-A"},
			},
			{
				Text: "Use several acceptors, and wait only for some", Right: true,
				Why: "With four acceptors, two answers could be enough. Then one crash stops nobody.",
			},
			{
				Text:  "Use several acceptors, and wait for all",
				Why:   "Then the crash of any one of them stops everything. That is worse.",
				trial: trial{anyOf(3, 3), "crash-C all"},
			},
		},
		Rule: "Ask several acceptors, and do not wait for all.",
	}
}

func half() Chapter {
	return Chapter{
		Name: "half", Title: "Any half is enough",
		protocol: anyOf(2, 4), mend: anyOf(3, 4),
		Setting: "Now there are four acceptors. Each accepts the first value that arrives. A value is " +
			"chosen when *any two* have accepted it. *Agreement* means that only one value is ever chosen.",
		Task:  "Break it: get both X and Y chosen. No message arrives without your tap.",
		goals: []goal{oneChosen(), twoChosen()},
		Hints: []string{
			"Each value needs two acceptors, and there are four.",
			"Deliver X to A and B. Deliver Y to C and D.",
		},
		Solution: []Step{
			{"The network splits in two. Ann reaches only A and B, which choose X.", "Ann-A Ann-B"},
			{"Bob reaches only C and D. They know nothing of X, and choose Y.", "Bob-C Bob-D"},
		},
		Outcome:  "You broke agreement",
		Lesson:   "Two values are chosen. The two halves share no acceptor, so neither knew of the other.",
		Question: "How many acceptors should a value need?",
		Answers: []Answer{
			{
				Text: "More than half of them", Right: true,
				Why: "Any two majorities share an acceptor, and it accepts only one value. A set that is " +
					"large enough is a *quorum*. From now on, any majority is a quorum: here, three of the " +
					"four.",
			},
			{
				Text:  "All of them",
				Why:   "That is safe, but one crash would stop everything again.",
				trial: trial{anyOf(4, 4), "crash-D all"},
			},
			{
				Text:  "Half, but of many more acceptors",
				Why:   "Six or a hundred acceptors split into two halves just as well.",
				trial: trial{anyOf(3, 6), "Ann-A Ann-B Ann-C Bob-D Bob-E Bob-F"},
			},
		},
		Rule: "A value needs a quorum: any majority.",
		Ending: "The attack has failed: two of four choose nothing. But a tie helps nobody, so the next " +
			"chapter has three acceptors.",
	}
}

func firstValue() Chapter {
	return Chapter{
		Name: "first-value", Title: "A quorum chooses",
		protocol: three(keepsFirst), mend: three(overwrites), may: crashAcceptors,
		Setting: "Three acceptors do as well as four: after one crash, a *quorum* is still up. A value " +
			"needs two of the three. Each still keeps its first value for ever, so agreement is safe now.",
		Task:  "Get the vote stuck for ever. You may tap one acceptor to crash it.",
		goals: []goal{nobodyLearns(), oneCrash()},
		Hints: []string{
			"Split the vote: one acceptor for X, and one for Y.",
			"The third acceptor would break the tie. Crash it.",
		},
		Solution: []Step{
			{"A accepts X, and B accepts Y. The vote of C will decide.", "Ann-A Bob-B"},
			{"C crashes. A and B never change their minds, so no value gets two votes.", "crash-C"},
		},
		Outcome: "The vote is stuck",
		Lesson: "Two acceptors are up, and that is a quorum. But they differ, and the rules forbid them " +
			"to change their votes.",
		Question: "What would mend it?",
		Answers: []Answer{
			{
				Text:  "Send the messages to A and B again",
				Why:   "Each acceptor answers every request with the value that it keeps.",
				trial: trial{three(keepsFirst), "Ann-A Bob-B crash-C Ann-B Bob-A"},
			},
			{
				Text: "On a tie, X wins",
				Why: "You see that the crashed acceptor has no value, but Ann cannot. For all she knows, " +
					"it accepted Y before it crashed, and Y is chosen.",
				trial: trial{three(keepsFirst), "Bob-B Bob-C crash-C Ann-A Ann-B"},
			},
			{
				Text: "Vote again, in numbered attempts", Right: true,
				Why: "Each attempt gets a number of its own, its *ballot*. An acceptor gives up its value " +
					"for that of a higher ballot. So an old vote may be gone, and votes of different " +
					"ballots do not add up: a value needs a quorum in one ballot.",
			},
		},
		Rule: "A higher ballot may replace a value.",
	}
}

func overwrite() Chapter {
	return Chapter{
		Name: "overwrite", Title: "Vote again",
		protocol: three(overwrites), mend: three(asks), may: beginRounds | loseMessages,
		Setting: "Each Accept now has a *ballot*: “Accept 1” is that of ballot 1. Ann uses 1, 3, 5, and " +
			"Bob 2, 4, 6. An acceptor gives up its value for that of a higher ballot, but not of a lower " +
			"one.",
		Task:  "Get both X and Y chosen. A tap on ✕ loses a message.",
		goals: []goal{oneChosen(), twoChosen()},
		Hints: []string{
			"An acceptor now changes its mind, even after a value is chosen.",
			"Deliver ballot 1 to two acceptors. Then deliver ballot 2 to two.",
		},
		Solution: []Step{
			{"A and B accept X in ballot 1. X is chosen, and Ann acts on it.", "Ann-A Ann-B"},
			{"Ballot 2 is higher, so B gives up X. With C, that chooses Y.", "Bob-B Bob-C"},
		},
		Outcome: "You broke agreement again",
		Lesson: "The two quorums do share an acceptor. It knew of the first value, but nobody asked it: " +
			"the higher ballot just overwrote it.",
		Question: "What would mend it?",
		Answers: []Answer{
			{
				Text: "An acceptor never gives up a value that is chosen",
				Why: "An acceptor cannot tell that a value is chosen. Watch B: its card stays the same " +
					"when X becomes chosen.",
				trial: trial{three(overwrites), "Ann-B Ann-A"},
			},
			{
				Text: "A proposer asks a quorum, and adopts its value", Right: true,
				Why: "The question is called *Prepare*. If a value is chosen, some acceptor of any quorum " +
					"reports it. The proposer then *adopts* it: it proposes that value in place of its own.",
			},
			{
				Text:  "A proposer asks one acceptor, and adopts its value",
				Why:   "That may be the very acceptor that has missed the chosen value.",
				trial: trial{askingOne(), "Ann-A | Ann-A Ann-B Bob-C Bob-B Bob-C"},
			},
		},
		Rule: "Ask a quorum first, and adopt a value that it reports.",
	}
}

func noPromise() Chapter {
	return Chapter{
		Name: "no-promise", Title: "Ask first",
		protocol: three(asks), mend: three(promises), may: beginRounds | loseMessages,
		Setting: "A ballot now has two phases. *Prepare* asks a quorum what it has accepted, and the " +
			"proposer's card keeps the reports. *Accept* then carries a reported value, or the proposer's " +
			"own if there is none.",
		Task:  "Get both X and Y chosen, once more.",
		goals: []goal{oneChosen(), twoChosen()},
		Hints: []string{
			"A report is true when it is sent. Is it still true later?",
			"Let both proposers finish Prepare before any Accept arrives. Then deliver ballot 1, and " +
				"ballot 2.",
		},
		Solution: []Step{
			{"Ann asks A and B, and finds no value. Her Accept with X is slow.", "Ann-A Ann-B"},
			{"Bob asks B and C. He finds no value either, so he sends Y.", "Bob-B Bob-C"},
			{"Now Ann's old Accept arrives. X is chosen behind Bob's back.", "Ann-A Ann-B"},
			{"Bob's ballot is higher, so Y is chosen too.", "Bob-B Bob-C"},
		},
		Outcome: "The answer went stale",
		Lesson: "An acceptor told the higher ballot that it had no value. *Afterwards* it accepted a value " +
			"from a lower ballot, and the higher ballot never heard of that.",
		Question: "What would mend it?",
		Answers: []Answer{
			{
				Text: "A proposer asks twice before it sends Accept",
				Why:  "The old Accept can arrive just after the second answer.",
				trial: trial{
					three(asks), "Ann-A Ann-B | Bob-B Bob-C round-Bob Bob-B Bob-C Ann-A Ann-B Bob-B Bob-C",
				},
			},
			{
				Text:  "A proposer waits until older messages must have arrived",
				Why:   "You are the network: you can hold a message back for longer than any wait.",
				trial: trial{three(asks), stale},
			},
			{
				Text: "An acceptor that answers refuses lower ballots", Right: true,
				Why: "The answer becomes a *Promise*. No lower ballot can add a vote at that acceptor, so " +
					"what it has reported about them stays true.",
			},
		},
		Rule: "An acceptor promises to refuse lower ballots.",
	}
}

func anyValue() Chapter {
	return Chapter{
		Name: "any-value", Title: "Which value?",
		protocol: three(promises), mend: three(highest), may: beginRounds | loseMessages,
		opening: leftAtC,
		Setting: "Acceptors now keep a *promise*. In ballot 1, X reached only C. In ballot 2, A and B " +
			"chose Y. Ann knows nothing of that, and begins ballot 3. She will adopt the *first* value " +
			"that is reported.",
		Task:  "Y is chosen. Get X chosen too.",
		goals: []goal{oneChosen(), twoChosen()},
		Hints: []string{
			"One acceptor still has X. You decide whose report Ann hears first.",
			"Deliver Prepare to C, and then to B. If Ann has adopted Y already, give her a new ballot.",
		},
		Solution: []Step{
			{"Ann hears from C first. It reports X, left over from ballot 1.", "Ann-C"},
			{"B reports Y from ballot 2. But Ann adopts X, which came first.", "Ann-B"},
			{"Ballot 3 is the highest, so B and C accept X.", "Ann-B Ann-C"},
		},
		Outcome: "An old value beat the chosen one",
		Lesson: "Now see ballot 3 as Ann does. She has two reports: X from ballot 1, and Y from ballot 2. " +
			"She cannot wait for the third, since A may be down.",
		Question: "Which reported value must she adopt?",
		Answers: []Answer{
			{
				Text:  "That of the lowest ballot",
				Why:   "That is X. Being first does not make a value chosen.",
				trial: trial{three(promises), leftAtC + " | Ann-C Ann-B Ann-B Ann-C"},
			},
			{
				Text: "The one that is reported most often",
				Why: "Here it is one against one. Among five acceptors, a leftover can even have more " +
					"reports than the chosen value.",
				trial: outvoted(),
			},
			{
				Text: "That of the highest ballot", Right: true,
				Why: "Y may be chosen, and X cannot be. Ann can tell that from her two reports alone.",
			},
		},
		Rule: "Adopt the value of the highest ballot.",
	}
}
