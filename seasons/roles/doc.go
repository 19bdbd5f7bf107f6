// Package roles is Paxos with separate roles: clients, proposers, acceptors and learners may be processes of
// their own. "roles=c.p.a.a.a.l.l" has seven processes with one role each. "roles=c.pal.pal.pal" has a
// client and three servers.
//
//	Implements   total order broadcast in which only learners deliver to applications
//	Uses         tob with tob.Roles; seasons.Variant.Roles, which registers, Ω and elections follow
//	Requests     the broadcasts of tob, at any process
//	Indications  the outcome of a broadcast, where it was called; deliveries, at learners
//
// The roles:
//
//	c  client     only broadcasts
//	p  proposer   may lead
//	a  acceptor   holds copies, and counts in the quorums of registers, of Ω and of Spring
//	l  learner    delivers, and responds
//
// Proposers and learners are the keepers: they get decisions, keep a history, and catch up by PULL. All
// other processes are remote. They store one number besides their copies, the floor
// (tob/with_remote_release.go).
//
// Properties, besides TO2 to TO5 at the keepers:
//
//	TO1 Termination          if a process broadcasts m and does not crash, it gets the outcome of m
//	RS1 Response order       a learner responds for an instance only after it has delivered all up to it
//	RS2 Response agreement   all responses give a message the same position
//	RS3 Release              a remote process forgets only instances that most keepers have durably
//
// Assumptions: a proposer, a learner, a read quorum and a write quorum are correct. If an acceptor is remote,
// a majority of the keepers is correct as well, and Limits.CheckpointBatches is the same everywhere. Without
// that majority the acceptor forgets nothing, and rejects instances beyond tob.Limits.RemoteAhead.
//
// Messages (* is s-sent; none waits for an fsync):
//
//	FORWARD*   any → leader       the request; it is sent again to each new leader
//	DECISION   leader → keepers   with the value for a keeper that is no acceptor; not with season votes
//	RESPONSE   learner → remote   these messages are delivered, at these positions
//	ASK        remote → learner   a RESPONSE is overdue
//
// # Departures from the usual description
//
//   - A proposer keeps the history, too. It needs the order to move its window and to skip duplicates. A
//     leader that learns first must also be able to pass its decisions on.
//   - A client is a member of the cluster, and exchanges heartbeats. It retries at another proposer when Ω
//     names one, and has no time-out of its own.
//   - A RESPONSE has positions, not the results of a state machine.
//   - Learners respond to the process that has named the client. Another remote process that broadcasts for
//     this client must ASK, which takes up to one interval of heartbeats.
//   - A process's own message may end as tob.Expired. That takes a forgotten client, and a learner that has
//     dropped history without regard to this process (tob.TOB.Drop).
package roles
