// Package replica is one of the three processes of lab 10: a replicated log made of a learner's parts.
//
//	Uses      kit, retransmit, one file
//	Used by   server, which gives it UDP and the wall clock; judge, which gives it pipes and its own time
//
// Each entry is an instance of consensus. A line goes to the leader, which proposes it for the first entry
// that it lacks. Heartbeats tell the length of each log, and a process that is ahead sends its entries.
//
// The log is only in memory, so the learner's copies alone carry it through a crash of all processes. A
// Replica has no goroutine and reads no clock: the same inputs give the same outputs.
package replica
