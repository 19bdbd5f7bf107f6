// Package raft is Raft as a season (Ongaro and Ousterhout, "In Search of an Understandable Consensus
// Algorithm", USENIX ATC 2014). Figures and sections are those of the extended version. Raft replaces the
// registers and consensus: one leader for each term copies its log to the others, and commits a prefix of it.
// An index of the log is an instance, and the command of an entry is a batch.
//
//	Implements   Season: tob.Sequencer, and a part that decides by tob.Log.Learn
//	Uses         tob.Log, process.Clock, process.Rand, process.Disk[State], seasons.CopiesOf
//
// The files follow the boxes of Fig. 2:
//
//	server.go        State, and the rules for all servers; compaction (§7)
//	election.go      RequestVote, and the rules for candidates (§5.2, §5.4.1)
//	replication.go   AppendEntries, and the rules for leaders (§5.3, §5.4.2)
//
// Properties: those of the broadcast, and three of Fig. 3, which a judge checks. The figure's State Machine
// Safety is CA.
//
//	RA1 Election safety       at most one leader is elected in a term
//	RA2 Log matching          entries with the same index and term have the same batch and predecessor
//	RA3 Leader completeness   an entry that is committed in a term is in the log of each later leader
//
// Assumptions: a correct majority, stable storage, and fixed members. For progress, Ω ends up trusting one
// correct process. No register has a value, so linearizable reads go through the order.
//
// Messages. Each is sent once. A candidate stands again after its time-out. A leader sends an empty APPEND to
// a follower that owes an answer for about Retransmit.Interval. Only APPEND may leave before the records of
// its sender are durable.
//
//	REQUESTVOTE      candidate → others   my log ends at this index and term
//	ackREQUESTVOTE   any → candidate      you have my vote in this term; nackREQUESTVOTE refuses it
//	APPEND           leader → other       an entry or none, the one before it, and my commit index
//	ackAPPEND        any → leader         my log is yours up to this index
//	nackAPPEND       any → leader         I lack the entry before: try behind this index
//	nackAPPEND       any → Ω's choice     unprompted: this is my term, and my log ends at this index
//
// # Departures from the paper
//
//   - Ω detects failures, so an idle leader sends nothing. A process stands as soon as Ω trusts it, and gets
//     the broadcasts. The random election time-out runs only while that process does not lead, and at
//     those that have refused it for its log. If two of those split a vote, the better one stands again at
//     once: the one with the later log, or else with the lower number.
//   - Without heartbeats, an idle leader would not notice that another has won a later term. So a process
//     with an undelivered entry keeps sending its term to Ω's choice, unless it has voted for that process
//     or has had an APPEND from it in this term.
//   - The election restriction may keep Ω's choice from winning. Another process then wins, takes no
//     broadcasts, and yields once Ω's choice has its whole log.
//   - A new leader appends a no-op (§8) only if it does not know that its whole log is committed. That
//     entry may be beyond Limits.Window.
//   - An APPEND has at most one entry, and Limits.Ahead of them are in flight to a follower.
//   - There is no InstallSnapshot. A follower pulls what the leader has dropped from a history, as in every
//     variant. It may get those batches by APPEND as well.
//   - A Disk cannot drop a suffix. So an entry names the term before it, and a restart reads the log up to
//     the first entry that does not fit.
//   - The members do not change (§6).
package raft
