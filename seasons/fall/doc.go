// Package fall is the season in which stable periods are common (§6.4): while one leader stays, a decision
// takes one round trip and not two.
//
//	Implements   consensus.Array, by New (Figs. 20–22)
//	Uses         consensus.Array, register.Array whose copies give permission
//
// # What it changes
//
// Plain consensus first reads a register and then writes it: prepare and accept, in the words of a lecture
// (see package register). The read looks for a value of a lower round. There is none if the process writes
// in the lowest round of all, and no other process may use that round. So it leaves the read out, and
// writes at once in a round of number 0. The paper calls this fastpropose.
//
// For this a process needs permission, which it gets from the copies:
//
//  1. A leader has a value decided in instance L, with a read and a write.
//  2. Each copy that acknowledges the write tells whether it permits a fast write in instance L + W. It
//     does if, before the write in L, it held no value in L and had seen no round in L + W.
//  3. If all copies that acknowledged permit it, the leader may write instance L + W in round 0.
//  4. That write brings permission for L + 2W in the same way, and so on.
//
// W is the window: how many instances a leader has in flight at a time (tob.Limits.Window, 16 by default).
// When L is decided, the next W − 1 instances may have begun, so L + W is the first that permission can
// help. With W = 1 it is the next instance, as in the paper.
//
// So a new leader needs two round trips for its first W instances, and then one for each. Package tob asks
// for permission whenever the leader begins an instance. A fast write is refused where another process has
// used a higher round. The leader then tries again in a regular round, with a read. Permission holds for
// one attempt, and a crash ends it.
//
// # Why it is safe
//
// At most one process gets permission for an instance. Say two had it for L + W. Then a majority had
// acknowledged a write in L for each of them, with permission. The two majorities share a copy. But when
// the second write came, this copy held a value in L already, and did not permit it. The same holds for two
// incarnations of one process.
//
// So round 0 has at most one value in each instance, and needs no read. Every other proposer uses a higher
// round, and reads first. Its majority and that of the fast write share a copy. If the fast write came
// first, the read finds the value. If the read came first, the copy refuses the fast write.
//
// W must be the same at all processes, also after a restart. With different ones, two processes could get
// permission for one instance (TestWindowMustStay). An edit may change W, because it does so at one instance
// for all. Permission counts only if W is the same in the instance that gave it and in the one that it is
// for.
//
// # Properties
//
// Those of package consensus, under the assumptions of the register. In a stable period a decision waits
// for one round trip and one fsync: all copies force their logs at the same time.
//
// # Departures from the paper
//
//   - A fast write keeps round number 0. In the paper rounds are integers, and p1 begins its regular ones
//     with n + 1. The figure stores a fast write as round n + 1, too, so one round could carry two values
//     (trap 12, docs/traps.md).
//   - A copy stores the permission with the value, so that a repeated WRITE gets the same answer (trap 13).
//   - A decision is a message of its own. A host may hold it back for a moment, to send it with the next
//     write. In the figure it waits for that write, which may never come (trap 14).
package fall
