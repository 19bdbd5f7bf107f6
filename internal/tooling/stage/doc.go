// Package stage is shared by the conformance suites of the register and of consensus. Its processes consist
// of the part under test alone. The suite makes every choice of their links and their storage.
//
//	Used by   registertest, consensustest
//	Uses      sim (World, Host, Monitor), conformance
//
// Scripts, the bounded exhaustive search, random runs and the crashes at each Put differ in one thing: how
// the next event is chosen. An event is the arrival of a message, an event of the storage, a crash, a
// recovery, or the start of an operation.
//
// A run of whole attempts draws its chances first (style.go). It then plays a few attempts with faults
// between them, and ends with attempts that look for lost promises and votes (attempts.go). Its messages
// travel in lockstep (hops.go).
//
// The runs of the layer Branches build on each other. The comment in branches.go explains how.
//
// The links behave as those of package retransmit do for a part:
//
//   - An s-sent message arrives, unless one of the two processes crashes or the message is cancelled.
//   - A message of an earlier incarnation does not arrive after one of a later incarnation.
//   - Every restart of a process is announced to the others.
package stage
