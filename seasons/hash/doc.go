// Package hash sends some acceptors the SHA-256 of a value instead of the value. They vote for the hash. The
// acceptors that store the value itself are its holders.
//
//	Implements   register.Array, around the registers of a variant
//	Uses         package spare, which picks the holders, and adds more on a time-out or a suspicion
//
// The rules, which keep the properties of package register:
//
//	HS1 Held      a write commits when a write quorum has voted for the value or its hash, and the holders
//	              meet every read quorum
//	HS2 Kept      a holder that gets the hash of its value votes for the value, and stays a holder
//	HS3 Skipped   a read returns the value of the highest round among the holders that answer
//
// Say write(k, v) commits, and all higher rounds write v. By HS1 every read quorum has a holder of v. By
// HS2 it still holds v, in round k or a higher one. By HS3 the read returns v. This is WC.
//
// Assumptions: SHA-256 has no collision that a proposer meets. No value has the form of a hash (see Is); no
// batch has.
//
// Messages (no type is new; the number of the attempt tells the two kinds of vote apart):
//
//	WRITE(k, H(v))   proposer → spare acceptors   sent once; if a loss matters, the value follows
//	WRITE(k, v)      proposer → holders           as attempt 1; to all after a time-out or a suspicion
//	ackWRITE         acceptor → proposer          with the attempt of its WRITE, after the vote is durable
//	DECISION         leader → spare acceptors     with the value, if they learn
//
// # Departures from the usual description
//
// They all belong to trap Q11 (docs/traps.md).
//
//   - One holder in the quorum is not enough. If it failed for good, no process could finish the instance.
//   - A reader never fetches the value of a hash. That value may be lost: its proposer may have crashed
//     before any holder stored it. HS1 makes the fetch needless, since a read finds every decided value.
//   - So a hash completes a quorum only where write quorums are larger than reads require. Majorities of four
//     need two holders and a hash. Among an odd number, the holders are a majority themselves.
package hash
