title: Deconstructing Paxos
parts:
  - story: figure-1
    minutes: 10
    notes: >
      Begin with the problem, for four minutes. Replicas must apply the same commands in the same order,
      although processes crash and messages get lost.
      Draw four boxes on the board: register, consensus, leader election and total order broadcast.
      Take a vote by hand at every question.
  - story: no-failure
    minutes: 5
    notes: >
      Write consensus on the board in three lines: read, take the value found or your own, write.
      Switch to Lamport's words once, so that students can match their textbook.
  - story: figure-2
    minutes: 5
    notes: >
      The register let Y replace X. Consensus prevents that by one rule: a proposer writes the value that it has read.
  - story: proposer-fails
    minutes: 7
    notes: >
      Give neighbours a minute to argue before the vote. A new proposer cannot tell a finished write from a
      partial one, so it treats both alike.
  - story: decision-stays
    minutes: 7
    notes: >
      This story is the proof of agreement. Draw two overlapping majorities, and do the induction on the board.
      Let the hall dictate the solution of the task.
  - story: different-rounds
    minutes: 7
    notes: >
      Keep a table of the five copies on the board. Afterwards, ask which step of the proof needs one round.
      Skip this story if you are late.
  - story: ack-before-force
    minutes: 9
    notes: >
      The proof assumed that copies remember. Open the fallen property, and read its reason aloud.
      End with a pause of three minutes.
  - story: duelling-proposers
    minutes: 7
    notes: >
      The first half was about safety, and never used a clock. The second half begins with progress.
      Collect ideas for ending the duel before you show the leader.
  - story: figure-3
    minutes: 6
    notes: >
      All assumptions about time live in Ω. Ask for the cost of a time-out that is too short, and of one that is too long.
  - story: figure-8b
    minutes: 5
    notes: >
      Connect the four boxes on the board. Count the message delays together, and leave the number there.
  - story: hole
    minutes: 6
    notes: >
      A log is one consensus for each instance. Ask why the new leader cannot simply skip the open instance.
  - story: following-requests
    minutes: 7
    notes: >
      A season replaces or wraps some boxes, and keeps the others. Fall changes consensus, so that a stable leader needs one round trip, as in Multi-Paxos.
      A copy adds a permission to its first ackWRITE in an instance, if the next instance is untouched.
  - story: three-seasons
    minutes: 9
    notes: >
      Winter and Summer chiefly change the register, and Spring the election. Keep three minutes for the summary.
      Quorums that meet give safety, fsync carries it over crashes, and a leader gives progress.
      The tasks of the handout are the homework.
