// Package tob is total order broadcast (§3.4): processes broadcast messages, and every process delivers
// the same messages in the same order. It is the part that applications use, and all other parts serve
// it.
//
// Paxos decides one value. This part runs many instances of it, numbered 1, 2, 3 and so on. The leader
// collects the messages that wait into a batch, and proposes it in the next free instance. Every
// process delivers the decided batches in the order of their instances.
//
//	Implements   total order broadcast: TOB, by New (Fig. 9 without a Disk, Fig. 13 with one)
//	Uses         consensus.Array, leader.Leader, retransmit.Net[Message], History;
//	             for Fig. 13 also process.Disk[Checkpoint]
//	Requests     Broadcast, BroadcastAll and BroadcastAs; Launch, Truncate, Install
//	Indications  Parts.Deliver for each instance; the done of each broadcast
//
// Properties:
//
//	TO1 Termination    if a process broadcasts m and does not crash, it delivers m; a message of a client
//	                   that was forgotten may expire instead (clients.go)
//	TO2 Agreement      if a process delivers m, every correct process does
//	TO3 Validity       only broadcast messages are delivered, and each at most once
//	TO4 Total order    if p delivers m' before m and q delivers m, then q delivers m' before m
//	TO5 Client order   messages of one client are delivered in the order of their sequences;
//	                   the paper does not ask for this
//	MC1 One set        all processes that begin an instance have the same members for it
//	MC2 Steps          an acknowledged edit is in force, and stays so until another edit undoes it;
//	                   the number of a process that has left never comes back
//	MC3 Free           no process needs one that has left, as Edit or Removed has told
//	MC4 In the end     an edit takes effect, also without traffic, if its newcomers and a quorum of
//	                   both the old and the new members are correct
//
// Assumptions: those of consensus and of leader election. The Limits that say so are the same at all
// processes.
//
// A decided value that is no batch delivers nothing, like a no-op. So no history holds such a value, and an
// UPDATE with one is ignored from there on.
//
// Messages (* is s-sent, which means again and again until it is received):
//
//	FORWARD*   any → leader      messages that the sender has broadcast and not delivered
//	DECISION   leader → others   instance L is decided: with the value that you accepted in round k or
//	                             later, or with the value given here
//	PULL       any → any         I am behind: send what you have delivered from instance L on
//	UPDATE     any → any         the batches that I have delivered from instance L on
//
// # Where to look
//
//	What are a run, a frame and a batch?                        message.go has the words; frame.go, batch.go
//	When is a broadcast rejected? What does its caller hear?    broadcast.go
//	How much may wait, and how long is a batch?                 limits.go
//	Where do messages wait, and which of them go next?          pool.go
//	When does a leader propose? What does a new leader fill?    propose.go
//	What ends a duel of leaders?                                duel.go
//	How do messages get to the leader?                          propose.go: forward, onForward
//	What happens to a decision?                                 deliver.go
//	Which messages are duplicates?                              clients.go
//	How is a change of members called off?                      cancel.go
//	How does a follower catch up?                               pull.go
//	How does it skip instances that the others have dropped?    install.go, table.go
//	What is left after a crash? When may history be dropped?    checkpoint.go, history.go
//	How does a process without a history broadcast?             roles.go, remote.go, respond.go, release.go
//	What does an auxiliary know? When is a member demoted?      auxiliary.go, demote.go
//	What changes if processes may lie?                          signed.go, seal.go, overdue.go, testimony.go
//
// Below this comment, doc.go has the names of the figures, and the departures from the paper.
package tob

// # The figures
//
// These names of Figs. 9 and 13 are here under other names, or elsewhere:
//
//	Received                pool
//	TO_delivered            History
//	AwaitingToBeDelivered   TOB.awaiting
//	nextBatch               TOB.next
//	task launch             TOB.Launch; the host calls it at the end of each iteration of the event loop
//	task propose            proposal
//	STORE, RETRIEVE         checkpoint.go
//
// # Departures from the paper
//
// docs/paper.md has them in full. The numbers are those of docs/traps.md, which lists the places where
// the figures leave out what a real system needs.
//
//   - Trap 4, holes that an old leader left: a new leader may find instance 5 open although 6 is
//     decided. It proposes no-ops in all open instances. The paper waits for new messages to fill them.
//   - Trap 5, the last decision: in the paper, a process that misses it never asks for it. Here heartbeats
//     tell how far each process is, and a process that is behind pulls.
//   - Trap 6, sets that grow for ever: a message is (client, sequence, payload). One number for each client
//     tells duplicates, and silent clients are forgotten.
//   - Trap 7, a peer that is down: a decision is sent once. What such a peer misses is kept on disk, in the
//     history, and takes no memory.
//   - Trap 8, registers that are forgotten too early: a checkpoint first makes deliveries durable. Each
//     delivered message has a position, from which an application can go on after a crash.
//   - Trap 9, a decision without its value: a DECISION names a round. A process delivers the value that
//     it has accepted in that round or later, and otherwise pulls. As the registers hold the decisions,
//     the history is not fsynced for each batch.
