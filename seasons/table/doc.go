// Package table is a replicated log on a table of counters in one-sided memory, after Derecho (Jha et al.,
// 2019). Processes send no messages. Each has a row that only it writes: six counters, and a ring.
//
// The leader streams entries into its ring, and raises a counter. The others copy them into their rings, and
// raise theirs. Each process computes by itself what a majority holds, and that is decided. Counters only
// grow, so a late or repeated read does no harm. docs/memory.md is the manual.
//
//	Implements   Log, by New; Season, which decides the instances of a variant in a Log
//	Uses         process.Rows; the season also uses a clock, the leader and the history
//	Requests     Lead, Append, Poll, Next, Release
//	Indications  none: the caller polls
//	Used by      node/stream, for programs that want microseconds; node and sim, by the season
//
// Properties:
//
//	TB1 Order      entries that any processes read are the same, or their bytes in the log do not overlap
//	TB2 Validity   an entry that is read was appended at that position, and is whole
//	TB3 Growth     no counter ever decreases
//	TB4 Kept       a process reads entries in order, and Entry.Missed tells each gap; an entry leaves a ring
//	               only after a majority, and all processes that a leader awaits, have released it
//	TB5 Progress   if in the end one correct process alone calls Lead, all correct ones read all its entries
//	               from some position on
//
// Assumptions: a process may crash at any store, and restart on its row. TB5 needs a majority of correct
// processes, which poll, read and release. The leader awaits only those.
//
// # A change of the leader
//
// Epoch e belongs to the e-th process, counted round and round.
//
//  1. The new leader raises its Promised. Each process that sees it does the same. From then on its row has
//     no vote in earlier epochs. That is the revocation, and it needs no help from the memory.
//  2. Among a majority of such rows, the leader takes the log with the highest Accepted, and of those the
//     longest. It copies that log, and raises its Accepted.
//  3. Each follower copies the leader's log in the same way, and raises its Accepted. Its row votes again.
//
// A copy leaves equal entries alone, and takes back the rest by raising Revoked. So a row that has voted for
// a decided entry holds it at every store. An old leader may go on writing, but only into its own ring.
//
// Departures from Derecho: only the leader sends. A majority decides, not all members of a view. So a failed
// follower stops nothing, and there is no membership protocol.
package table
