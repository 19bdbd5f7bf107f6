// Package spring is the season in which some processes are unstable: they crash and restart for ever
// (§6.2).
//
//	Implements   leader.Leader, by Elect (Fig. 17), and with quorums by ElectBy
//	Uses         omega.Part
//
// # What it changes
//
// Without Spring, each process follows the leader that its own failure detector Ω names. With Spring, the
// leader is the process that a majority of all detectors name. While no majority agrees there is no leader.
// With seasons.Variant.Enough, the processes that agree must be enough for a read and for a write. The
// exception is a leader that Ω keeps without a read quorum (omega.Incumbency). It needs no further votes,
// because it begins no phase 1 while it leads, and a restart ends its term.
//
// An unstable process has heard little after each restart, so its detector may name the process itself. It
// would then propose in ever higher rounds, and abort the proposals of the real leader. With Spring no
// process follows it, not even itself.
//
// # Why it is safe
//
// Several leaders at once never break agreement: rounds see to that (package register). Leaders matter for
// progress alone.
//
// # Properties
//
// WL1 of package leader, if a majority is correct, however many of the others are unstable.
//
// # Departures from the paper
//
//   - In the figure, each process sends around what its detector says. Here this is a part of the
//     heartbeats, so there is no extra message.
//   - The outputs of processes that Ω suspects do not count.
package spring
