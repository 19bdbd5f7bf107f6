// Package mencius is Mencius (Mao, Junqueira and Marzullo, OSDI 2008) as a season. The processes own the
// instances in turn, and each proposes its own messages in its own instances. No message travels to a leader.
// The price is that a delivery waits for every owner, also for the one that is farthest away.
//
//	Implements   Season: tob.Sequencer, and consensus.Array with a lowest round for the owner
//	Uses         tob.Log, register.Array, Host.Suspects, process.Clock, process.Disk[Reserved]
//
// An instance ends in one of three ways:
//
//	suggestion   the owner writes a batch in round 0, without a read
//	skip         the owner announces a no-op, without a quorum
//	revocation   a process proposes a no-op in a higher round, with READ and WRITE as in plain Paxos
//
// An owner skips when it sees a suggestion or a CLAIM for a later instance. The leader revokes the instances
// of the owners that Ω suspects, up to a window ahead of the last suggestion. It also revokes every instance
// that is late: it has begun, and nothing was delivered for Omega.Timeout or Retransmit.Interval, whichever
// is longer. A time in which a long packet is arriving does not count.
//
// Properties: those of the variant, and three more. A judge checks the first.
//
//	ME1 One use      an owner suggests in an instance or skips it, once, over all its incarnations
//	ME2 One origin   an instance decides a no-op, or a batch that its owner has suggested there
//	ME3 Quiet        without broadcasts and faults, instances end: from some time on no process stores
//	                 anything, or sends more than heartbeats
//
// Safety. Round 0 is the lowest, and by ME1 it has one value, so a suggestion needs no read. A revocation
// writes the value that it has read, or a no-op, which gives ME2. So an instance without a suggestion can
// decide nothing but a no-op, and a SKIP is a decision. ME1 outlives a crash by the record Reserved. An
// incarnation uses only instances below a durable reservation, and the next one begins there. That one
// revokes its own instances below, because it cannot tell which of them have a suggestion.
//
// Assumptions: those of plain Paxos, and fixed members. For progress, Ω ends up suspecting no correct
// process. Limits.ClientIdle is at least n(2 Ahead + 1) among n processes, because a batch may use up n
// instances. A skipped instance is in no copy, so linearizable reads cannot survey. They go through the
// order (trap M10).
//
// Messages, besides READ, WRITE, their answers and DECISION. Each is sent once. A process that misses a SKIP
// pulls the instance. A missed CLAIM makes the instances before it late.
//
//	SKIP    owner → all      my instances in this range are no-ops; sent below a durable reservation
//	CLAIM   owner → others   my next instance is beyond my window, and I have messages for it
//
// # Full links
//
// Each owner sends an nth of the messages to n − 1 others. That bounds the throughput at n / (n − 1) times
// the bandwidth of a link. But an owner waits for answers that queue behind proposals, so its link idles
// while another owner has more to send. Shorter queues make that worse. bench/peers/full-links.md has the
// measurements.
//
// # Departures from the paper
//
// The traps are those of docs/traps.md.
//
//   - A SKIP names its range. The paper infers it from other messages, on links that keep their order
//     (traps M2 and M3).
//   - Only the leader revokes the instances of others, so revokers do not duel. It revokes instance by
//     instance, within its window.
//   - Late instances are revoked, whoever owns them (trap M4).
//   - Instances are reserved ahead, a window at a time. No suggestion or skip waits for an fsync (trap M5).
//   - CLAIM is new. The paper has no window (trap M8).
//   - Delivery is in the order of the instances, also for messages that commute.
package mencius
