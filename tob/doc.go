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
//	Requests     Broadcast, BroadcastAll and BroadcastAs; Withdraw, Truncate, Install
//	Driven by    the host, which is the program that runs the event loop (seasons.Process): it calls Receive
//	             for each message, and Launch after each iteration; Ω calls Progress and Heard at heartbeats
//	Indications  Parts.Deliver for each instance; the done of each broadcast
//
// Properties:
//
//	TO1 Termination    if a process broadcasts m and does not crash, it delivers m; a message of a client
//	                   that was forgotten may expire instead (Limits.ClientIdle)
//	TO2 Agreement      if a process delivers m, every correct process does
//	TO3 Validity       only broadcast messages are delivered, and each at most once
//	TO4 Total order    if p delivers m' before m and q delivers m, then q delivers m' before m
//	TO5 Client order   messages of one client are delivered in the order of their sequences;
//	                   the paper does not ask for this
//	TO6 Stable order   with a Preorder: a stable message is delivered; each incarnation gets it once, and
//	                   after exactly those conflicting messages that are delivered before it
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
// AMEND, FAREWELL, PULLBASE and BASE serve changes of the members (messages.go).
//
// # The figures
//
// figure.go is Fig. 9 in its order, and leading.go has its lines 17–27. docs/text.md goes through both.
// Catching up is in pull.go. Fig. 13 adds STORE and RETRIEVE, in checkpoint.go.
//
// # Beyond the figures
//
//	What are a run, a frame and a batch?                        package frame
//	How much may wait, and how long is a batch?                 limits.go
//	Which messages go next? Which are duplicates?               package internal/pool, table.go
//	What if the table of clients is full?                       package internal/pool, mark.go
//	What if a message of a client never comes?                  withdraw.go
//	What ends a duel of leaders?                                duel.go
//	How does a process catch up over a full link?               feed.go, source.go, catchup.go
//	Does a process take part in new instances?                  package internal/lag, pace.go
//	When does a batch wait though the window has room?          pacing.go
//	How does a voter catch up under a full load?                package internal/lag, throttle.go, hold.go
//	How does a process skip instances that were dropped?        install.go
//	When may history be dropped?                                checkpoint.go, history.go
//	How do the members change?                                  package members, members_*.go
//
// # Seasons
//
// A season replaces a job of the figure: one of the interfaces in seams.go, or the Sequencer. Only compose.go
// chooses among them. A reader of the default variant can skip these files:
//
//	Parts.Offers     every process proposes in a fast round      with_offers.go
//	Parts.Preorder   messages are stable before their delivery   with_preorder.go
//	Parts.Roles      some processes keep no history              with_remote*.go
//	Parts.Wary       processes may be Byzantine                  with_signed*.go
//
// Below this comment, doc.go has the departures from the paper.
package tob

// # Departures from the paper
//
// docs/paper.md has them in full. The numbers are those of docs/traps.md, which lists the places where
// the figures leave out what a real system needs.
//
//   - Line 27: a process forwards only the messages that were broadcast there, and each once for a leader.
//   - Line 38: the task propose stops when its instance is delivered, not when the decision arrives.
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
