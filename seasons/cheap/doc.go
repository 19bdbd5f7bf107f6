// Package cheap is Cheap Paxos (Lamport and Massa, 2004). F + 1 main processes decide alone. F auxiliaries
// stand in for a failed one, until the leader has demoted it. Auxiliaries have even numbers.
//
//	Implements   total order broadcast in which a leader sends each value to F processes instead of 2F
//	Uses         tob.Configuration with Auxiliaries (tob/with_remote_auxiliary.go, tob/members_demote.go);
//	             package spare, which holds back the requests to auxiliaries; package remote, for processes
//	             without a history
//	Requests     the broadcasts and edits of tob, at any process
//	Indications  the outcome of a broadcast, where it was called; deliveries, at main processes
//
// The acceptors of an instance are its members and up to one auxiliary fewer. A quorum is a majority of them.
// With F = 2 they are 3 + 2, then 2 + 1 after one failure, and 1 + 0 after two.
//
// Properties, besides those of tob, SA1 of package spare and RS1 to RS3 of package roles:
//
//	CP1 Idle         an auxiliary gets a READ or WRITE only while a main process is late or suspected; it
//	                 fsyncs its floor only to drop copies, or with a new configuration
//	CP2 Succession   a configuration keeps a member of the one before, or has its target as the members;
//	                 a new member has delivered the configuration before
//
// Assumptions: stable storage. Safety needs nothing more. For progress, a main process fails for good only
// while another one is a member and has caught up, and while a majority of the acceptors is left. Otherwise
// all wait until it is back. Limits.CheckpointBatches is the same everywhere.
//
// Messages (no type is new; * is s-sent):
//
//	READ*, WRITE*    leader → members         to auxiliaries after a time-out or a suspicion
//	DECISION         leader → main processes
//	PULLBASE, BASE   auxiliary ⇄ main         the configurations, once for each checkpoint
//	RESPONSE, ASK    as in package roles      only for broadcasts at an auxiliary
//
// # Departures from the paper
//
//   - A failed member becomes a learner, and keeps its number and its directory. It returns by itself.
//   - No message releases an auxiliary. It reads the checkpoints of the members from their heartbeats.
//   - An auxiliary exchanges heartbeats all the time, because Ω needs its vote as soon as a member fails.
package cheap
