title: Paxos in 90 minutes
summary: >
  Students can prove agreement. They can explain what the disk, the leader and the log add, and how
  Raft differs.
before: >
  Messages between processes that may crash, and proof by induction.
after: >
  The 13 chapters of Learn, and the stories with their tasks: about 45 minutes each. Lab 1, or the term
  project: paxon lab start log.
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
      Point at the process that is in both quorums. The value was final before anybody knew.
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
    minutes: 5
    notes: >
      The first half was about safety, and never used a clock.
  - story: ack-before-force
    minutes: 7
    notes: >
      The proof assumed that acceptors remember. Read the reason of the fallen property aloud.
  - story: duelling-proposers
    minutes: 6
    notes: >
      Safety holds in every run, and progress does not. Collect ideas for ending the duel before you show the
      leader.
  - slides: log
    minutes: 3
    notes: >
      Return to the problem of the first slide. Ask what a server does that knows slot 3, and not slot 2.
  - story: multi-steady
    minutes: 6
    notes: >
      Count the round trips together. Ask why the one Prepare cannot be left out too.
  - story: raft
    minutes: 6
    notes: >
      Ask why a Raft leader needs no values from the others, and what its election must check instead.
  - slides: living
    minutes: 4
    notes: >
      Let the log run while you talk. Ask the hall what will happen, and then crash the leader. Do it again in
      Raft.
  - slides: raft
    minutes: 4
    notes: >
      Both protocols rest on the process that two quorums share. Ask what that process does in each of them.
  - slides: parts
    minutes: 3
    notes: >
      Each variant swaps one box, and keeps the proofs of the others.
  - slides: summary
    minutes: 3
    notes: >
      The tasks of the handout are the homework. A student hands in the address of a solved task.
