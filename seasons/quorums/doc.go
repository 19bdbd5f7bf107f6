// Package quorums is Flexible Paxos (Howard, Malkhi and Spiegelman): any quorum.System replaces the
// majorities. Its name has the system as parameters, such as "quorums=4:2"; quorum.Parse lists the forms.
//
//	Implements   seasons.Season
//	Uses         quorum
//
// The properties are those of the register: RWA, RWC, RC and WC. Variant.Check rejects a system that is not
// safe for the number of processes, and names the quorums that fail to meet.
//
// The system is part of the variant's name. So a directory rejects another system, and so does a peer. A
// reader with new sizes could miss a value that was chosen with the old ones (trap Q21, docs/traps.md).
//
// A new leader needs a read quorum and a write quorum of correct processes (trap Q22). With 4:2 of five, any
// one process may fail, where majorities allow two. With package multi, a leader that has finished phase 1
// goes on with a write quorum alone.
package quorums
