title: "Two weeks, 2: a leader, a log and the family"
summary: >
  Students can build a replicated log from consensus, compare Multi-Paxos with Raft, and weigh what a
  variant saves against its price.
before: >
  The first week, with labs 2 and 3. Chapters 9 to 13 of Learn: the leader, Multi-Paxos and Raft.
after: >
  The term project, a whole log in any language: paxon lab start log. Or labs 5, 10 and 11, about eight hours.
parts:
  - slides: algorithm
    minutes: 4
    notes: >
      Let the hall dictate the rules from the first week, before you show the slide.
  - story: duelling-proposers
    minutes: 7
    notes: >
      Safety holds in every run, and progress does not. Collect ideas for ending the duel before you show the
      leader.
  - slides: log
    minutes: 3
    notes: >
      Ask why one consensus is not enough for a database.
  - story: figure-3
    minutes: 7
    notes: >
      All assumptions about time live in Ω. Ask for the cost of a time-out that is too short, and of one that
      is too long.
  - story: figure-8b
    minutes: 5
    notes: >
      Count the message delays together. The rest of the lecture is about saving some of them.
  - story: hole
    minutes: 8
    notes: >
      A log is one consensus for each slot. Ask why the new leader cannot simply skip the open one.
  - story: multi-steady
    minutes: 7
    notes: >
      This is the Paxos of most systems. Ask why the one Prepare cannot be left out too.
  - story: raft
    minutes: 8
    notes: >
      Ask why a Raft leader needs no values from the others, and what its election must check instead.
  - slides: living
    minutes: 5
    notes: >
      Let the log run while you talk. Ask the hall what will happen, and then crash the leader. Do it again in
      Raft.
  - slides: raft
    minutes: 5
    notes: >
      Both protocols rest on the process that two quorums share. Ask what that process does in each of them.
  - slides: pause
    minutes: 7
    notes: >
      The first half was about progress and cost. Agreement still needs no clock.
  - story: figure-1
    minutes: 7
    notes: >
      The two phases are a read and a write. The register alone protects no value: the rule of adoption does.
  - slides: parts
    minutes: 5
    notes: >
      Each variant swaps one box, and keeps the proofs of the others.
  - story: fast-flow
    minutes: 8
    notes: >
      Let the hall find the size of the fast quorum for five acceptors.
  - slides: summary
    minutes: 4
    notes: >
      The tasks of the handout are the homework. A student hands in the address of a solved task.
