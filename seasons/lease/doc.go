// Package lease is the season in which the leader reads without a message (docs/reads.md). It is the only
// season whose safety depends on clocks. A wrong clock can make a read stale, but never changes a decision.
//
//	Implements   seasons.Lender, by Season
//	Uses         register.Surveyor, leader.Leader, process.Monotonic
//	Requests     Undecided()
//
// A copy grants the lease to the process that it takes for the leader. For the duration D it then holds back
// its answers to the READs and WRITEs of all others. It still takes these requests, because a rejected
// message would hold up its link.
//
// A process holds the lease while the grants of a read quorum last. Each write quorum has one of these
// copies. So the value of a decided instance was durable before the grant, or the holder has written it.
// Its own write counts from the WRITE on, or from the decision with seasons.Variant.ProposerFirst.
//
// Properties: SM3 of package machine/survey, for the reads of the holder. Those of the variant stay.
//
// Assumptions: while one clock advances by D, every other advances by at least 0.9 D. That includes times in
// which a process or its machine is stopped.
//
// Three rules keep a grant from outlasting its promise (trap A5):
//
//   - The holder counts 0.9 D from its request, and the copy counts D from its grant.
//   - The holder looks at the clock after the call of each read. No timer ends its lease.
//   - A copy that restarts has forgotten its grant. It answers no process for D.
//
// With failover (omega.Config.Failover), a holder that stops leading drops its lease and then releases the
// grants. So the next leader waits for no grant after a resignation or a wrong suspicion. Only the holder can
// end a grant early: after its crash or during its pause, the grants last to their end.
//
// Messages. Nothing is durable, and none is repeated:
//
//	LEASE     leader → copies       asks for a grant, four times in D
//	GRANT     copy → leader         granted; the copy holds no value from this instance on
//	RELEASE   former leader → all   no grant to its requests so far counts any more
package lease
