// Package explore visits the states that a few processes can reach within bounds. It runs the code that
// runs on real hosts, and chooses the order of messages, crashes, fsyncs and timers.
//
// Begin with toy_test.go, a model of 30 lines with a bug: p2 votes once, and p1 counts what arrives.
// The search finds the shortest schedule that shows the bug, which is a message that arrives twice:
//
//	p2 is asked to vote
//	p1 receives VOTE from p2
//	p1 receives VOTE from p2
//
// The words:
//
//	part          the state machine that runs as one incarnation of a process
//	model         the parts, what their users ask of them, and the bounds
//	state         the fields of all parts, all that is stored, and all messages that were sent
//	choice        one thing that may happen next: a message arrives, a record becomes durable, a process
//	              crashes or suspects another, a timer fires, a user calls
//	transition    a choice in a state
//	schedule      the choices that lead from the first state to another, one line each
//	observation   something that a part did and a property speaks of, such as a read that returns
//	violation     an observation, or a part's state, that contradicts a property
//	complete      said of a search that has visited every state that its bounds and reductions leave;
//	              a search that reached a limit before that was cut
//	mark          something that must happen in some run; a complete search without it shows nothing
//	reduction     a rule that leaves out choices, or takes several states for one
//	filter        Model.Dead or Model.Past: it drops late messages
//	premise       that a dropped message has no effect; Run checks it, and else searches without the filters
//	script        calls whose effects follow in one fixed order: the prologue before a search, and the
//	              epilogue from each of its states
//	scene         a prologue and some calls, for a search of a replicated machine
//	liar          a process of a Byzantine variant that runs no code, and sends all that it can sign
//	stance        the storage of a correct process beside a liar, and all that it has said
//	offer         the input of one choice beside a liar: a call, or a set of messages
//	twins         two histories of a process after which its state has the same fingerprint
//
//	Implements   Run, a breadth-first search of a Model; Replay of the schedule it found
//	Uses         sim for the properties and the trace, caspaxos/caspaxostest for those of
//	             CASPaxos; machine/machinetest/rig for machines; the capabilities of the parts
//	Requests     Run(ctx, config), Replay(config, schedule, trace)
//	Indications  Result: counts, and the first violation with the shortest schedule that shows it
//
// The file plan.go turns a variant into the faults and properties of its models. No other shared file knows a
// season. The files named with_*.go each belong to one season or capability.
//
// Package explore/setting describes searches in words, for commands and files. Its README.md lists the
// searches that are complete, and docs/verification.md says what they assume.
package explore
