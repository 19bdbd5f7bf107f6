// Package steward makes the edits that no operator asks for. It promotes the processes that have joined,
// replaces failed members, and announces the name of its own process. It also gets back a vote that a
// restart has cost (docs/members.md).
//
//	Implements   joins, names and spares, on top of tob.TOB.Edit
//	Uses         links, a clock for its ticks, the heartbeats of Ω, the report of each process
//	Requests     Start(config), Admission(applicant), Voteless()
//	Indications  Config.Ask, Config.Tell
//
// Properties:
//
//	ST1 Voters    no automatic edit leaves fewer voters than wanted
//	ST2 Spared    no automatic edit removes a process that runs, and that the members hear
//	ST3 Able      no process becomes a voter that cannot run the machine
//	ST4 Restored  after the faults end, each member and each newcomer that works votes, and a spare or a
//	              successor takes the place of each member that is down
//	ST5 Numbered  no two newcomers get one number, and a newcomer that asks again gets the same one
//
// The configuration holds the intent, so any leader can go on where another has stopped:
//
//	Goal                 the voters that are wanted; an automatic edit takes one out only for another one
//	a learner's wish     it is to vote at once, or when a member fails
//	a member's name      the learner with the same name is its successor (Configuration.Succeeds)
//	a member's wish      the steward is replacing it, and not an operator
//
// A join is two edits. The first one adds a learner with its claim: a random text that the newcomer has
// stored before it asks. A repeated request finds that claim, and gets the same number. The second edit is
// the promotion, which the leader's steward makes. With auxiliaries, a newcomer that fails counts as a
// demoted member, and holds up no other join.
//
// Each process counts the silence of all others, in ticks. A pause of its own is one tick, and time without a
// leader or a majority is none. A process is silent only if no peer in touch hears it either. Only the leader
// acts on that count. Its edit is bound to one configuration, and is withdrawn when the leadership ends.
//
//	message   from, to                              meaning
//	STATUS    all to all, while a learner waits     the sender's report, and whose STATUS it gets
//
// A newcomer that knows no configuration sends no heartbeats, so its STATUS is its sign of life. So
// STATUS is also sent while a learner with a name sends no heartbeats. An earlier build sends no STATUS.
// Its report is put together from its heartbeats and the messages of its machine.
//
// The safety of the broadcast rests on the edits alone, and on none of the times here.
//
// The model checker searches ST5 (explore.Join), and the simulator checks the other properties:
//
//	paxon sim --joins --part machine --seeds 1000 --coverage
package steward
