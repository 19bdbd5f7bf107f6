// Package protocols has the lines of the protocols, in the paper's words. A line without "|" begins a role.
// After the "|" come the messages and events by which it is seen to run. A "!" marks a change to plain Paxos.
//
// A student may implement a protocol from its lines. So they have each rule that safety needs, and may leave
// out what only progress needs. The comments name the traps of docs/traps.md that the lines rule out.
//
// "Copy" is never a verb here, because the page can show that word as "acceptor".
package protocols

// The protocols of total order broadcast, and the rules that they share.
const (
	readRule   = "On READ(k), if k is the highest so far: promise k, report value and round | ackREAD\n"
	writeRules = `On WRITE(k, v), unless it has seen a higher round: accept v in k | ackWRITE VOTE
Otherwise refuse, with a nack | nackREAD nackWRITE nackREADALL
`
	ClassicCopy = "Copy\n" + readRule + writeRules + FsyncLine
	multiCopy   = `Copy
On READALL(k), if k is the highest so far: promise k for all instances, report values and rounds | ` +
		"ackREADALL ackREAD\n" + writeRules + FsyncLine
	fsyncRule  = "Fsync each promise and vote before the answer"
	FsyncLine  = fsyncRule + " |\n"
	MemoryLine = fsyncRule + ". Not needed here, where a crashed copy stays silent |\n"

	// Trap 1.
	ClassicLines = `Proposer
Pick a round k of its own, never used before | propose
Send READ(k) to all copies | READ
Wait for a quorum of ackREADs | receive:ackREAD
v = the value of the highest round among them, or else its own | return:read
Send WRITE(k, v) to all copies | WRITE
Wait for a quorum of ackWRITEs | receive:ackWRITE
Decide v | return:propose DECISION RESPONSE deliver
` + ClassicCopy

	// Traps Q8 and Q29.
	multiLines = `Leader
Pick a round k of its own, never used before, and send READALL(k) | READALL READ
Wait for a quorum of promises | receive:ackREADALL receive:ackREAD
v = the value of the highest round in the instance, or else the next message | FORWARD return:read
Send WRITE(k, v) | WRITE
Wait for a quorum of ackWRITEs | receive:ackWRITE
Decide v, and deliver in order | DECISION RESPONSE deliver
` + multiCopy

	// Trap 12.
	fallLines = `Leader
!With permission, k is round 0, once. Otherwise it is its own, and never used before | propose FORWARD
!Without permission, READ(k) at a quorum | READ receive:ackREAD
v = the value of the highest round found, or else its own | return:read
Send WRITE(k, v) to all copies | WRITE
!A quorum of ackWRITEs decides v. If all of them permit, the next instance has permission | ` +
		`receive:ackWRITE return:propose
Deliver in order | DECISION deliver
Copy
` + readRule + writeRules + `!Permit the next instance if it has seen no round there, and held no value here |
` + FsyncLine

	// Traps K2, Q6 and Q14.
	cheapLines = `Leader
Pick a round k of its own, never used before. Read at a quorum of each configuration | ` +
		`READALL READ receive:ackREADALL
v = the value of the highest round in the instance, or else the next message | return:read
Send WRITE(k, v) to the main copies | WRITE
If one is overdue, ask the auxiliaries too | wakes
A quorum of ackWRITEs decides v | receive:ackWRITE DECISION deliver
If a main copy stays silent, decide a configuration without it | knows
It counts a fixed number of instances later. Begin no instance whose configuration is unknown |
` + multiCopy + `Auxiliary
Forget what the main copies have delivered, and answer no more for it | BASE PULLBASE
`

	// Traps E1 to E5.
	verticalLines = `Leader
Pick a round k of its own, never used before. Ask the master for the earlier epochs | GET ackGET
Register its own members there, unless a higher round has asked | SET ackSET
Read from one member of each earlier epoch | READ READALL receive:ackREAD
v = the value of the highest round in the instance, or else the next message | return:read
Send WRITE(k, v) to its members | WRITE
Decide v when all of them accept | receive:ackWRITE DECISION deliver
Complete the epoch when they have fsynced all that earlier ones may have decided | SYNC ackSYNC
` + multiCopy + `Report a delivered instance as decided, never as empty |
`

	// Traps M1, M2 and M5.
	menciusLines = `Owner of every n-th instance
Use each own instance once, even over a restart |
Send WRITE(v) in its next instance, in round 0 and without a read | WRITE
A quorum of ackWRITEs decides v | receive:ackWRITE DECISION
If another owner is ahead, SKIP its own unused instances: each decides a no-op | SKIP CLAIM
If an owner is suspected, run Paxos in its instances, and propose a no-op | READ READALL
Deliver in the order of instances | deliver
` + ClassicCopy

	// Fig. 2 of Ongaro and Ousterhout.
	raftLines = `Candidate
Enter the next term, vote for itself, and send REQUESTVOTE | REQUESTVOTE
Lead on a quorum of votes in that term | receive:ackREQUESTVOTE
Leader
Add a batch to the log, and send APPEND with the commit index | APPEND
After a refusal, go back in that follower's log | receive:nackAPPEND
Commit up to an entry of this term at a quorum | receive:ackAPPEND
Follower
Refuse an old term. A newer one makes any process a follower |
Vote once in a term, and not for a log that is behind (last term, then length) | ` +
		`ackREQUESTVOTE nackREQUESTVOTE
Store the entry if the one before it matches. On a conflict, drop the rest of the log | ackAPPEND nackAPPEND
Deliver what matches, up to the commit index | deliver
Fsync term, vote and log first |
`

	// A copy refuses a lower round. A disk does not, so a lower round would erase the promise in a block.
	summerLines = `Proposer
Pick a round k of its own, above all that it has used, also before a crash | propose
!Write k into its block on each disk, beside the block's value | write:promise
!Then read all blocks there, until a majority of disks is done | disk:read
Abort if one has a higher round | abort
v = the value of the highest round among them, or else its own | return:read
!Write k and v into its blocks | write:value
!Then read all blocks again, at a majority | disk:write
Decide v, unless one has a higher round | return:propose DECISION deliver
`

	// Traps D1 to D3.
	grantLines = `New leader
Pick a round k of its own, never used before |
Take the permission from lower rounds, at a majority of the segments | propose
Then load all blocks of these segments | disk:read
v = the value of the highest round among them, or else its own | return:read
Leader
Store k and v into its own block, in each segment | write:value write:promise
Then check the permission there | disk:write
Decide v if k still has it at a majority | return:propose DECISION deliver
`

	// Traps D5, D8 and D9.
	tableLines = `Leader
Promise a term of its own, above all that it has promised, also before a crash | leader
Wait until a majority has promised it |
Take over their log of the highest accepted term, and of those the longest |
Append each message to its own ring | broadcast FORWARD
Every process
Promise each newer term, and take no entry from an earlier leader |
Store the leader's entries in its own ring, keep the equal ones, then raise the counter | write:promise
Accept the term once it has the log that the leader took over |
Read the counters of all rows | disk:read
Deliver what a majority holds in the term that it has promised and accepted | deliver
`

	// Traps Q1 to Q5, and Q15.
	fastLines = `Client
Send OFFER(v) to all copies | OFFER
Copy
In the fast round, accept the first offer, promise the leader's next round, and tell all | VOTE
On READ(k) and WRITE(k, v), act as in classic Paxos. Then vote in no fast round | ackREAD ackWRITE
` + FsyncLine + `Leader
Open the fast round, the lowest of all, with ANY | ANY
If the votes collide, take a new classic round k of its own that a quorum has promised | READ propose:leader
v = a value of the highest round among them: the one that a fast quorum may have accepted, if any | ` +
		`return:read WRITE
Send WRITE(k, v) to all copies | WRITE
Learner
Decide v on votes of one round: a fast quorum, or a quorum in a classic round | learns deliver
Two fast quorums and any quorum must share a copy |
Answer the client | RESPONSE
`

	// Traps Q23, Q24 and Q28.
	generalizedLines = `Client
Send OFFER(c) to all copies | OFFER
Copy
Add c to the history, and tell all, unless it has promised a higher round | ACCEPTED
On PREPARE of a round, promise it only if it is the highest so far |
On START of a new round, not below its promise, take the leader's history instead | ACCEPTED:again
` + FsyncLine + `Leader
Ask a quorum to promise a new round of its own, and for its histories | PREPARE PROMISE SEAL
Of their highest round, take all that a fast quorum may have agreed on, then each history in its order |
START a fast round with that history | START
Put stable commands into the log | READ WRITE DECISION
Learner
A command is stable if a fast quorum has it in one round, with the same past of conflicts | stable
Two fast quorums and any quorum must share a copy |
Apply a stable command, and answer the client | RESPONSE
`

	// Traps C1 to C4, and C6.
	byzantineLines = `Leader of a view
Sign and send the proposal v | ACCEPT!
Every process
Of n processes, f may lie: n ≥ 3f + 1 |
VERIFY the first proposal of the view, signed, to all | VERIFY
On n − f equal VERIFYs: accept v, keep them as proof, and tell all | ACCEPTED
On n − f equal ACCEPTEDs of one view: decide v | decides
Two signed proposals convict the leader | EVIDENCE
If the leader fails, leave its view, and sign the votes with their proofs in a VIEWCHANGE | VIEWCHANGE wishes
After view 1, take a proposal only if a NEWVIEW with valid proofs allows it |
Fsync each view, and all that it signs or votes, before it sends them |
New leader
Show n − f VIEWCHANGEs, in a NEWVIEW | NEWVIEW COUNTERSIGN OPEN
Propose the most frequent value of their highest view | FETCH
`
)

// The lines of CASPaxos for one key, in the same form. They leave out the faster read and the
// filling of holes, which the page does not run. TestEachMistakeOfCASPaxosBreaksARule holds them against the
// gallery of broken parts.
const (
	ChangeLines = `Proposer, for one function f at a time
Pick a round k of its own. Its turns only grow, even across a crash. Send READ(k) to all copies | READ
s = the state of the highest round in a quorum of ackREADs for k | receive:ackREAD return:read
!Send one WRITE(k, f(s)), even if f(s) = s. Only if no copy has reported a state and f adds none, skip it, ` +
		`but write a tombstone if f has sent a WRITE before | WRITE skips-write
Answer after a quorum of ackWRITEs for k | receive:ackWRITE
!Only then cache the written state as s. The next f needs only a WRITE, in a later turn of k: ` +
		`no rival's round lies between | uses-cache
!After a nack, or any other end of an attempt, drop the cache, and begin again with a READ | abort drops-cache
!A change puts its round into the state as its mark, and keeps the marks of other proposers |
!If s has the mark of any earlier attempt at f, write s unchanged, and answer that attempt's result | ` +
		`finds-mark
!After a crash, give f up, and drop the cache |
` + ClassicCopy

	CollectorLines = `Collector, each step after all have fsynced the one before
!If s is a tombstone, write it back in a round t to all copies, not only to a quorum | ADVANCE
!On ADVANCE, each proposer drops its cache, gets older, and begins again, only in rounds above t: ` +
		`its floor | receive:ADVANCE ADVANCED
!If a proposer then has sent a change that it has not answered, the tombstone stays, with its marks |
!After FORBID, each copy refuses what was sent at a lower age, and while it has no state, all rounds ` +
		`up to t | FORBID FORBIDDEN YOUNGER
!On REMOVE, each copy removes the tombstone of t, unless it has seen a higher round | REMOVE REMOVED
`

	MemberLines = `Members
!Agree on one configuration for each epoch. Copies refuse messages of other epochs, and of all ` +
		`but their proposers | MEMBERS ackMEMBERS
!Each quorum for a READ meets each for a WRITE, in its own epoch and in both neighbours |
!An epoch is in force once its quorums for a READ and for a WRITE have fsynced it | INSTALL INSTALLED
!Each of them reports the highest round that it has seen. All later epochs use only rounds above these |
!After that, bring the last chosen state to a quorum for a WRITE. Only then change the quorums again |
!A newcomer begins with no state, even a former member. A read brings it the state. So does a fetch, ` +
		`if each former quorum for a WRITE is one with it |
!A fetch takes the highest state and floor of a quorum for a READ, and fsyncs them unless its own are ` +
		`higher | PULL PAGE CATCH CAUGHT
!In a new epoch, proposers drop their caches, and begin again. One that may have been no proposer gives ` +
		`a sent f up |
!A new epoch ends each collection and fetch. No collection begins until an epoch after the whole change |
`
)

// ElectionLines are the protocol of a run that has only Ω and the election.
const ElectionLines = `Detector
Send heartbeats, with its restarts and whom it hears | start
After a time-out, stop hearing that process | time-out
Trust the fit process with the fewest restarts, and then the lowest name | leader
Election
Elect the process that its own Ω trusts | leader
`

// Protocol is what the panel shows.
type Protocol struct{ Title, Lines string }

// ByLineage has the protocols by their lineage.
func ByLineage() map[string]Protocol {
	return map[string]Protocol{
		"classic":     {"Paxos", ClassicLines},
		"multi":       {"Multi-Paxos", multiLines},
		"fall":        {"Paxos with permission", fallLines},
		"cheap":       {"Cheap Paxos", cheapLines},
		"vertical":    {"Vertical Paxos", verticalLines},
		"mencius":     {"Mencius", menciusLines},
		"raft":        {"Raft", raftLines},
		"summer":      {"Disk Paxos", summerLines},
		"grant":       {"Paxos in shared memory", grantLines},
		"table":       {"A table of counters", tableLines},
		"fast":        {"Fast Paxos", fastLines},
		"generalized": {"Generalized Paxos", generalizedLines},
		"byzantine":   {"Byzantine Paxos", byzantineLines},
	}
}

// Terms are the paper's names of fields, by type and field.
func Terms() map[string]string {
	return map[string]string{
		"register.Registers.copies": "read_i, write_i, v_i",
		"register.operations.acks":  "the processes that have answered",
		"retransmit.peer.queue":     "xmitmsg",
		"omega.Detector.epochs":     "epoch",
		"omega.Detector.trusted":    "the output of Ω",
		"omega.other.onList":        "in trustlist",
		"fall.instances.permitted":  "permission",
		"tob.figure.pool":           "Received",
		"tob.figure.next":           "nextBatch",
		"tob.figure.awaiting":       "AwaitingToBeDelivered",
		"tob.figure.open":           "the tasks propose_L",
	}
}
