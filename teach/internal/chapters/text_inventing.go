package chapters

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
		Setting: "The clients Ann and Bob propose values, so Paxos calls them *proposers*. Each sends a " +
			"request named *Accept* to the server A, an *acceptor*. A accepts the first value that " +
			"arrives. That value is *chosen*.",
		Task: "You are the network: tap a request to deliver it. Its answer returns by itself. Tap A to " +
			"crash it. Leave just one proposer with an answer.",
		goals: []goal{oneLearns(), otherNeverLearns()},
		Hints: []string{"Deliver just one of the two messages.", "Then crash A, before the other arrives."},
		Solution: []Step{
			{"Ann's message arrives. X is chosen, and Ann learns it.", "Ann-A"},
			{"A crashes. Nobody is left to answer Bob.", "crash-A"},
		},
		Outcome:  "One crash stops everything",
		Lesson:   "One acceptor never disagrees with itself. But when it is down, nobody can learn anything.",
		Question: "What would mend it?",
		Answers: []Answer{
			{
				Text: "After a time-out, each proposer uses its own value",
				Why:  "Then Ann acts on X and Bob on Y. Silence does not tell what was chosen.",
			},
			{
				Text: "Use several acceptors, and wait only for some", Right: true,
				Why: "With four acceptors, two answers could be enough. Then one crash stops nobody.",
			},
			{
				Text: "Use several acceptors, and wait for all",
				Why:  "Then the crash of any one of them stops everything. That is worse.",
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
		Task:  "Break it: get both X and Y chosen. A message that you never tap is lost.",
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
		Lesson:   "Two values are chosen. Your two halves share no acceptor, so neither knew of the other.",
		Question: "How many acceptors should a value need?",
		Answers: []Answer{
			{
				Text: "More than half of them", Right: true,
				Why: "Any two majorities share an acceptor, and it accepts only one value. " +
					"Of four acceptors, a value then needs three.",
			},
			{Text: "All of them", Why: "That is safe, but one crash would stop everything again."},
			{Text: "Half, but of many more", Why: "A hundred acceptors split into two halves just as well."},
		},
		Rule: "A value needs a majority.",
		Ending: "The attack has failed: two of four choose nothing. But a tie helps nobody, so the next " +
			"chapter has three acceptors.",
	}
}

func firstValue() Chapter {
	return Chapter{
		Name: "first-value", Title: "A majority decides",
		protocol: three(keepsFirst), mend: three(overwrites), may: crashAcceptors,
		Setting: "Three acceptors do as well as four: after one crash, a *majority* is still up. A value " +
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
		Lesson: "Two acceptors are up, and that is a majority. But they differ, and the rules forbid them " +
			"to change their votes.",
		Question: "What would mend it?",
		Answers: []Answer{
			{Text: "Send the messages again", Why: "Each acceptor would give the same answer again."},
			{
				Text: "On a tie, X wins",
				Why: "You see that the crashed acceptor has no value, but Ann and Bob cannot. For all they " +
					"know, it accepted Y before it crashed, and Y is chosen.",
			},
			{
				Text: "Vote again, in numbered rounds", Right: true,
				Why: "Each attempt gets a number of its own, its *round*, also called a ballot. An " +
					"acceptor gives up its value for that of a higher round. So an old vote may be gone, " +
					"and votes of different rounds do not add up: a value needs a majority in one round.",
			},
		},
		Rule: "A higher round may replace a value.",
	}
}

func overwrite() Chapter {
	return Chapter{
		Name: "overwrite", Title: "Vote again",
		protocol: three(overwrites), mend: three(asks), may: beginRounds,
		Setting: "Each Accept now has a *round*: “Accept 1” is that of round 1. Ann uses 1, 3, 5, and Bob " +
			"2, 4, 6. An acceptor gives up its value for that of a higher round, but not of a lower one.",
		Task:  "Get both X and Y chosen.",
		goals: []goal{oneChosen(), twoChosen()},
		Hints: []string{
			"An acceptor now changes its mind, even after a value is chosen.",
			"Deliver round 1 to two acceptors. Then deliver round 2 to two.",
		},
		Solution: []Step{
			{"A and B accept X in round 1. X is chosen, and Ann acts on it.", "Ann-A Ann-B"},
			{"Round 2 is higher, so B gives up X. With C, that chooses Y.", "Bob-B Bob-C"},
		},
		Outcome: "You broke agreement again",
		Lesson: "The two majorities do share an acceptor. It knew of the first value, but nobody asked it: " +
			"the higher round just overwrote it.",
		Question: "What would mend it?",
		Answers: []Answer{
			{
				Text: "An acceptor never gives up a chosen value",
				Why:  "An acceptor cannot tell that a value is chosen. It knows only its own vote.",
			},
			{
				Text: "A proposer asks a majority first, and adopts what it finds", Right: true,
				Why: "The question is called *Prepare*. If a value is chosen, some acceptor of any " +
					"majority reports it. The proposer then *adopts* it: it proposes that value in place " +
					"of its own.",
			},
			{
				Text: "A proposer asks one acceptor first",
				Why:  "That may be the very acceptor that has missed the chosen value.",
			},
		},
		Rule: "Ask a majority first, and adopt a value that it reports.",
	}
}

func noPromise() Chapter {
	return Chapter{
		Name: "no-promise", Title: "Ask first",
		protocol: three(asks), mend: three(promises), may: beginRounds,
		Setting: "A round now has two phases. *Prepare* asks a majority what it has accepted, and the " +
			"proposer's card keeps the reports. *Accept* then carries a reported value, or the proposer's " +
			"own if there is none.",
		Task:  "Get both X and Y chosen, once more.",
		goals: []goal{oneChosen(), twoChosen()},
		Hints: []string{
			"A report is true when it is sent. Is it still true later?",
			"Let both proposers finish Prepare before any Accept arrives. Then deliver round 1, and round 2.",
		},
		Solution: []Step{
			{"Ann asks A and B, and finds no value. Her Accept with X is slow.", "Ann-A Ann-B"},
			{"Bob asks B and C. He finds no value either, so he sends Y.", "Bob-B Bob-C"},
			{"Now Ann's old Accept arrives. X is chosen behind Bob's back.", "Ann-A Ann-B"},
			{"Bob's round is higher, so Y is chosen too.", "Bob-B Bob-C"},
		},
		Outcome: "The answer went stale",
		Lesson: "An acceptor told the higher round that it had no value. *Afterwards* it accepted a value " +
			"from a lower round, and the higher round never heard of that.",
		Question: "What would mend it?",
		Answers: []Answer{
			{Text: "Ask twice", Why: "The old Accept can arrive just after the second answer."},
			{
				Text: "Wait a while before sending Accept",
				Why:  "You are the network: you can hold a message back for longer than any wait.",
			},
			{
				Text: "An acceptor that answers refuses lower rounds from then on", Right: true,
				Why: "The answer becomes a *promise*. No lower round can add a vote at that acceptor, " +
					"so what it has reported about them stays true.",
			},
		},
		Rule: "An acceptor promises to refuse lower rounds.",
	}
}

func anyValue() Chapter {
	return Chapter{
		Name: "any-value", Title: "Which value?", puzzle: twoReports, after: whyHighest,
		protocol: three(promises), mend: three(paxos), may: beginRounds,
		opening: "Ann-B Ann-C Ann-C Bob-A Bob-B Bob-A Bob-B lose round-Ann",
		Setting: "Acceptors now keep a *promise*. In round 1, X reached only C. In round 2, A and B chose " +
			"Y. Ann knows nothing of that, and begins round 3. She will adopt the *first* value that is " +
			"reported.",
		Task:  "Y is chosen. Get X chosen too.",
		goals: []goal{oneChosen(), twoChosen()},
		Hints: []string{
			"One acceptor still has X. You decide whose report Ann hears first.",
			"Deliver Prepare to C, and then to B. If Ann has adopted Y already, give her a new round.",
		},
		Solution: []Step{
			{"Ann hears from C first. It reports X, left over from round 1.", "Ann-C"},
			{"B reports Y from round 2. But Ann adopts X, which came first.", "Ann-B"},
			{"Round 3 is the highest, so B and C accept X.", "Ann-B Ann-C"},
		},
		Outcome: "An old value beat the chosen one",
		Lesson: "Now see round 3 as Ann does. She has two reports: X from round 1, and Y from round 2. " +
			"She cannot wait for the third, since A may be down.",
		Question: "Which reported value must she adopt?",
		Answers: []Answer{
			{
				Text: "That of the lowest round",
				Why: "That is X, and you have just seen what happens. Being first does not make a value " +
					"chosen.",
			},
			{
				Text: "The one that is reported most often",
				Why:  "Here it is one against one. A chosen value may be reported by a single acceptor.",
			},
			{
				Text: "That of the highest round", Right: true,
				Why: "Y may be chosen, and X cannot be. Ann can tell that from her two reports alone.",
			},
		},
		Rule: "Adopt the value of the highest round.",
	}
}
