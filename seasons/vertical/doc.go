// Package vertical is Vertical Paxos (Lamport, Malkhi and Zhou). Each ballot has its own acceptors, and a
// master records which. Of 2f + 1 processes only f + 1 hold copies, and all of these must write. The others
// are spare. The master is one key of CASPaxos, with a copy at every process.
//
//	Implements   consensus.Array, and tob.Parts.Ballot
//	Uses         consensus.Array, register.Array, register.Suffix, tob.History, process.Clock
//
// Words:
//
//	epoch      a ballot with its members; all instances of a leader share it
//	members    the f + 1 processes that accept the writes of an epoch
//	lineage    the master's value: the members of the last complete epoch, and those of all later ones
//	complete   said of an epoch whose members make all earlier epochs unnecessary
//
// # The protocol
//
//	begin epoch k    GET(k) at the master; members := this process and the first f others that answered
//	                 SET(k, lineage + members) at the master
//	                 READALL(k), until one member of each epoch in the earlier lineage has promised
//	propose in l     if one of those has used l: read(k), again at one member of each earlier epoch
//	                 write(k, v) at all members
//	hand over        SYNC(u) to the members, where u is the first instance that READALL found unused
//	                 a member answers once it has delivered all below u, and has fsynced its history
//	                 all have answered: SET(k, members), which the master refuses after a higher GET
//	a propose takes longer than the patience: begin a new epoch
//
// A write of an earlier epoch needs all its members. So one member knows every value that the epoch may have
// decided, and its promise ends the epoch. At most f processes are faulty, so one member answers.
//
// A process that lags by Limits.Ahead instances does not answer GET, and so does not become a member.
//
// The patience is Options.Omega.Timeout. It doubles with each epoch that it ends, and halves when proposes
// are in time again.
//
// # Properties
//
//	VP1 Lineage    an epoch asks each earlier epoch that has begun, unless an epoch between them is complete
//	VP2 Handover   an epoch is complete only if each member has durably delivered all instances that an
//	               earlier epoch may have decided
//
// SA1 of package spare holds: a DECISION to a spare process carries the value. CV, CA, CT, RWA, RC and WC
// hold as in package multi. RWC holds for writes only. A read of an ended epoch may still commit, at a copy
// that has not heard of the next epoch. Its write cannot.
//
// Assumptions: a correct majority, and stable storage. Registers that run without this consensus are those
// of plain Paxos.
//
// # Messages
//
// All are s-sent. READALL and its answers are those of package multi.
//
//	GET, SET            leader → all       READ and WRITE of the master's register
//	ackGET, ackSET      any → leader       as ackREAD and ackWRITE                     after the fsync
//	nackGET, nackSET    any → leader       a higher ballot has been at the master      nothing durable
//	SYNC                leader → member    deliver all instances below u durably
//	ackSYNC             member → leader    done                                        after the fsync
//
// # Departures from Vertical Paxos
//
//   - The master runs on the same processes. So the cluster needs a correct majority, as plain Paxos does.
//   - The master does not appoint leaders. Ω elects one, whose ballot is also its round at the master.
//   - An epoch writes before it is complete, as in Vertical Paxos I.
//   - The members need not vote again in every earlier instance, because copies are erased at checkpoints.
//     They must have delivered it instead. A process never answers for an instance that it has delivered, so
//     a leader that lags pulls the decision.
package vertical
