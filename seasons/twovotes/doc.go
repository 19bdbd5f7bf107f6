// Package twovotes lets a follower deliver as soon as it has accepted, where two acceptors are a write
// quorum. A broadcast at a follower then takes one round trip to the leader instead of two.
//
//	Implements   the links of the registers, retransmit.Net[register.Message]
//	Uses         reluctant.Net, tob.TOB; it has no messages and no records of its own
//
// # The protocol
//
// A proposer and a learner are a pair in an instance if both are its acceptors, and together a write quorum.
// Two messages of the register say more between them:
//
//	WRITE      proposer → learner   is also the vote of the proposer   after the proposer's fsync
//	ackWRITE   learner → proposer   the learner takes it as DECISION   after the learner's fsync
//
// Between other processes nothing changes. The leader still sends DECISION, for those outside a pair.
//
// The two fsyncs follow each other. So the season pays where a round trip takes longer than an fsync.
//
// # Properties
//
// TO1 to TO5 of package tob, under the assumptions of the register. A learner delivers only a value that a
// write quorum holds durably in one round. Trap Q7 (docs/traps.md) has the ways to get this wrong.
package twovotes
