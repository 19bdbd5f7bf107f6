// Package multi is Multi-Paxos: a leader runs phase 1 once, for all instances from one on. It then writes
// each instance at once, always in the same round, its ballot.
//
//	Implements   consensus.Array, tob.Parts.Ballot and tob.Parts.Prepared
//	Uses         consensus.Array, register.Array, register.Suffix
//
// # The protocol
//
//	propose(k, v) in l    if k is above the ballot: ballot := k; READALL(l, k) to the acceptors of l
//	                      if a read quorum of l has promised k, and none of it has used l: write(k, v)
//	                      otherwise: read(k) and write, as in package consensus
//	on READALL(l, k)      if k < promise.round: nack
//	                      promise := (min(l, promise.from), k); fsync; ack with the first unused instance
//	on READ, WRITE in l   if l ≥ promise.from: refuse rounds below promise.round
//
// Unlike Fall, it does not need write quorums that meet each other. And after its READALL, a leader needs
// only a write quorum. So with package quorums, Ω keeps a leader that has lost its read quorum.
//
// # Properties
//
// CV, CA and CT of package consensus, and RWA, RWC, RC and WC of package register, under the assumptions
// made there. READALL counts as a read of every instance. So a round may abort because of a higher ballot
// that was proposed in another instance. R1 holds as it is: a ballot belongs to one propose in each instance.
//
// # Messages
//
// All are s-sent.
//
//	READALL       proposer → acceptor   promise k for all instances from l on
//	ackREADALL    acceptor → proposer   promised, with the first unused instance   after the fsync
//	nackREADALL   acceptor → proposer   a higher ballot was promised               nothing durable
//
// # Departures from Multi-Paxos as usually told
//
//   - A promise carries no values, because those of all open instances may not fit into one packet. The
//     proposer sends a READ for each instance that an earlier leader left open. These READs travel with the
//     READALL if the proposer's own copies know of the instances. Otherwise they take one more round trip.
//   - Phase 1 begins with the first propose of a leader, not with its election.
package multi
