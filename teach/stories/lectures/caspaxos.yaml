title: CASPaxos in 75 minutes
summary: >
  Students can change a register without a log, and explain its cache, its retry, its read and its deletion.
before: >
  The plan "Paxos in 45 minutes": the two phases, and why a chosen value stays.
after: >
  The tasks of the eight stories, about 40 minutes.
parts:
  - slides: cas-idea
    minutes: 2
    notes: >
      Ask how two clients can both add 1 to a counter with compare-and-set. The loser reads again, and repeats.
  - story: cas-change
    minutes: 7
    notes: >
      Let the hall recall what Paxos does between its two phases. Only that step differs.
  - slides: log
    minutes: 2
    notes: >
      The log is the usual way to more than one decision. Show it only as the rival of CASPaxos.
  - story: cas-no-leader
    minutes: 7
    notes: >
      Ask which load suits which protocol. Many keys with one writer each suit CASPaxos, and one busy key
      suits a leader.
  - story: cas-one-round-trip
    minutes: 9
    notes: >
      Ask what the first phase is for. It reports the state, and it stops lower ballots. A cache replaces only
      the report.
  - story: cas-retry
    minutes: 7
    notes: >
      Take a vote by hand. Ask why Paxos has no such trouble: to propose a value twice does no harm.
  - story: cas-read
    minutes: 7
    notes: >
      Most students take the first phase for a read. Point at the one acceptor that has Y.
  - slides: cas-algorithm
    minutes: 6
    notes: >
      Let the hall name the story that breaks without each rule. The proof is that of Paxos, with "made from"
      in place of "equal to". For a lecture of 50 minutes, end here.
  - story: cas-tombstone
    minutes: 7
    notes: >
      Ask why a store cannot keep its tombstones for ever: each key that was ever used would take space.
  - story: cas-late-accept
    minutes: 10
    notes: >
      Something must outlive the key. An age takes space for each proposer, and none for a key.
  - story: cas-members
    minutes: 7
    notes: >
      Leave this story as homework if time is short.
  - slides: cas-summary
    minutes: 4
    notes: >
      The handout has the rules for deletion and members, so do not read them out. End with four questions:
      the cache, the retry, the read and the deletion.
