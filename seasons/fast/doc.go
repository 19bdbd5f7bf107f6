// Package fast is Lamport's Fast Paxos as a season. A process offers its batch to the acceptors, and every
// learner counts their votes. A broadcast takes two communication steps at any process. The price is larger
// quorums, n² messages, and collisions: acceptors that receive two offers may vote for different ones.
//
//	Implements   Season: register.Array, consensus.Array and tob.Offers with a fast round
//	Uses         the season votes, register.Voter, the trust list of Ω, process.Clock
//
// Every instance has these rounds, in ascending order:
//
//	0.p0.1    fast      OfferRound: an acceptor votes for the first offer that it receives
//	0.p0.2    fast      RecoveryRound: the acceptors recover from a collision (Uncoordinated)
//	0.pX.i    classic   the leader pX recovers from a collision (Coordinated)
//	1.pX.i …  classic   READ and WRITE as in plain Paxos, if votes are late or the fast round is closed
//
// A vote for an offer also promises the round of the recovery. So these votes are phase 1 of that round.
//
// Properties: those of the variant, V1 to V3 of package consensus/votes, and two bounds on wasted work:
//
//	FP1 One offer      a process offers only when the instance of its last offer is decided
//	FP2 One recovery   acceptors that suspect no acceptor vote for the same value in RecoveryRound
//
// R1 and CT speak of classic rounds: a fast round belongs to all processes, and an offer never aborts.
//
// Assumptions: those of plain Paxos. A read quorum and any two fast quorums have a common acceptor. Progress
// needs no fast quorum: the leader closes the fast round while Ω trusts none.
//
// Messages (* is s-sent), besides READ, WRITE and their answers:
//
//	ANY*    leader → all          the fast round is open, with this recovery; or it is closed; not stored
//	OFFER   any → acceptors       vote for this value in OfferRound
//	VOTE    acceptor → learners   sent after the fsync; in a fast round it has the value, and also goes to
//	                              the proposers; if it promises RecoveryRound, also to the acceptors
//
// # Departures from Fast Paxos
//
//   - Offers go into the lowest round only, which needs no phase 1. So a new leader sends ANY at once, for
//     all instances. No READ names a fast round, which rules out trap Q30 (docs/traps.md).
//   - ANY goes to clients too. They forward to the leader while the fast round is closed.
//   - An OFFER is sent once. Heartbeats tell the leader that the instance has begun, so it is decided.
//   - A batch that loses is offered again. After two losses its process forwards for a while (tob.Offers).
package fast
