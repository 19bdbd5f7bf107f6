// Package relays is an example of a season that changes how values travel. It follows PigPaxos (Charapko,
// Ailijiang and Demirbas, SIGMOD 2021). The leader divides its n − 1 followers into about √n groups, and
// talks only to one process of each, the relay. The members of a group take turns as its relay.
//
//	Implements   detour.Route
//	Uses         seasons/detour, which also sends a WRITE directly if the relays fail; seasons.OwnPart
//
// Messages:
//
//	spread    leader → relay    a WRITE, and the group that is to get it
//	pass      relay → member    that WRITE
//	vote      member → relay    its acknowledgement
//	votes     relay → leader    the acknowledgements of the whole group
//	decided   leader → relay → member    a DECISION
//
// A relay waits for its whole group, so a slow member delays the votes of the others. The leader leaves the
// processes that it suspects out of the groups.
//
// The program in paxon-relays is paxon with this season. docs/study.md draws its rate.
package relays
