// Package grant is the season in which one write decides, as in Mu (Aguilera and others, 2020). It extends
// Summer. The leader holds the permission of the shared regions, so it need not read the blocks of others.
//
//	Implements   register.Array, consensus.Array, and tob.Parts.Ballot
//	Uses         Regions: process.Memory through package slots, or else process.Disks
//	Requests     those of package register
//	Indications  done of each operation
//
// # The protocol
//
// Each region has one permission for all instances: the highest round that has revoked the others. An
// operation goes to all regions, commits at a majority, and aborts when it meets a higher round.
//
//	read(k) in l       revoke(k), which tells a top; if l ≤ top: load the blocks of l;
//	                   return the value of the highest round
//	write(k, v) in l   revoke(k), unless that is done; store (k, v) into the own block of l;
//	                   then look whether k still has the permission
//	propose(k, v)      if k has revoked at a majority, each with a top below l: write(k, v)
//	                   otherwise: read and write, as in package consensus
//
// A leader uses one round for all instances. A store and its look are one operation of the memory.
//
// # Why it is safe
//
// Take a write that commits, and a read of a higher round that commits. Their majorities share a region. The
// writer still had the permission there after its store. So the store and its top were complete before the
// reader revoked, and the reader has loaded the value.
//
// A store that comes too late may still land. It replaces only a block of its own writer, and its round has
// read before it. So it is like any other write that reaches a minority.
//
// docs/traps.md has the traps D1 to D4, in which one of these steps is missing.
//
// # Properties
//
// RWA, RWC, RC and WC of package register, and CV, CA and CT of package consensus. A revocation counts as a
// read of every instance, like READALL in package multi. So a round may abort because of a higher round in
// another instance.
//
// Assumptions: one correct process, and a majority of the regions. Polls, surveys and the leader are those of
// package summer. The members do not change.
//
// Costs of a decision under a stable leader: one store in each region, no load and no message. A value above
// 160 bytes takes a second write in the same round trip. One store in 256 also raises the top.
//
// # Departures from Mu
//
//   - Each writer has a block of its own, and looks after its store. Mu has one log, and relies on a card
//     that refuses late writes. Shared memory refuses nothing.
//   - A new leader takes the permission by an atomic operation. In Mu it asks the owner of each memory.
//   - A leader has a window of instances in flight, so a top bounds what a new leader must load.
//   - Followers learn decisions by messages, as in Summer.
package grant
