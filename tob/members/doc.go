// Package members has the configurations of a cluster, and its reconfigurations, as values. Package tob has
// aliases for them, and the protocol that decides them (docs/members.md).
//
// A Configuration names the processes of each role. An Edit is a request to change it, and Edit.Apply
// computes the next configuration. Configuration.Batch gives the bytes that an instance decides, and
// ParseConfiguration reads them. No function here keeps state or sends a message.
//
// Some names differ from the usual words of the field:
//
//	Edit      reconfiguration
//	Epoch     the number of a configuration
//	Learner   non-voting member
//	Home      the address and the directory of a process
//	Label     the name of a process, and what else it has said about itself
//	Run       one incarnation of a process
//	Life      the incarnation in which a process counts
//
// # Rules of a reconfiguration
//
// The manual has the three steps of an edit. Package tob and its host also keep these rules:
//
//   - A decided configuration counts only if it has the next number, and if the one before it is in force.
//     Otherwise the process that has asked for the edit asks again.
//   - A process takes a checkpoint at each change (trap B6, docs/traps.md).
//   - The leader election Ω prefers processes with few restarts, and so would elect a newcomer. The
//     configuration that changes the members therefore names the present leader as the preferred one. A
//     handover takes round trips, and no time-out.
//   - A process that lags catches up before it rejects an edit.
//   - A process accepts an unknown peer that has a later configuration. So a process catches up even after
//     all others were replaced.
//   - In a cluster that was restored from a backup, a newcomer first copies a member's table of clients. That
//     table decides which messages are duplicates, and does not follow from the history there.
//
// # Directories
//
// A configuration names the directory of each process. So even a newcomer refuses an empty directory under an
// old number. A process may have met the empty directory before it learns the configuration. It then drops
// the packets of that peer from the delivery of the configuration on. The process on the empty directory
// stops.
//
// The configuration that makes a newcomer a member names its directory. A process knows a configuration
// before it counts a quorum of it. So a newcomer that has lost its directory counts for no quorum. The host
// protects founders by their charter. The configuration that adds an auxiliary names its directory.
package members
