title: Deconstructing Paxos
parts:
  - story: duelling-proposers
    minutes: 8
