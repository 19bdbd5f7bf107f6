title: Paxos in 90 minutes
summary: >
  Students can prove agreement, and explain what the disk, the leader and the log add to it.
before: >
  Messages between processes that may crash, and proof by induction.
after: >
  The tasks of the handout, about half an hour, and lab 1.
parts:
  - slides: problem
    minutes: 5
    notes: >
      Ask why the servers cannot simply order the requests by their clocks. Collect ideas for consensus before
      you show why the simple ones fail.
  - story: no-failure
    minutes: 6
    notes: >
      Name the two phases: ask, then write. Leave open why the first one is needed. Take a vote by hand at
      every question.
  - story: why-a-majority
    minutes: 5
    notes: >
      Ask the hall for the smallest quorum that works among four, and among five.
  - story: decision-stays
    minutes: 6
    notes: >
      Point at the process that is in both majorities. The value was final before anybody knew.
  - story: highest-round
    minutes: 6
    notes: >
      Give neighbours a minute to argue before the vote. This rule is the one that students get wrong in
      exams.
  - slides: algorithm
    minutes: 5
    notes: >
      Let the hall dictate the rules from the runs so far, before you show the slide.
  - slides: proof
    minutes: 10
    notes: >
      Go slowly at the order of the promise and the vote. Ask which line of the algorithm each step uses.
  - slides: pause
    minutes: 7
    notes: >
      The first half was about safety, and never used a clock.
  - story: ack-before-force
    minutes: 8
    notes: >
      The proof assumed that acceptors remember. Read the reason of the fallen property aloud.
  - story: duelling-proposers
    minutes: 7
    notes: >
      Safety holds in every run, and progress does not. Collect ideas for ending the duel before you show the
      leader.
  - story: hole
    minutes: 7
    notes: >
      A log is one consensus for each position. Ask why the new leader cannot simply skip the open one.
  - story: multi-following
    minutes: 8
    notes: >
      This is the Paxos of most systems. Compare it with Raft: a term is a round, and the election is the one
      read.
  - slides: parts
    minutes: 5
    notes: >
      Each variant swaps one box, and keeps the proofs of the others.
  - slides: summary
    minutes: 5
    notes: >
      The tasks of the handout are the homework. A student hands in the address of a solved task.
