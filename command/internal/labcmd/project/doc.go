// Package project judges the term project: a replicated log in any language.
//
//	Uses      lockstep, sim (Session), sim/shrink, draw
//	Used by   paxon lab
//
// A seed gives a plan of requests and faults. Some faults wait for a moment that hurts, such as a delivery.
// From stage 4 on, most plans are scenes: one process may try to lead, and reaches only some others. A scene
// ends when the program has reacted. The aiming of package sim does not serve here, because it needs the Go
// types of messages, and the leader that a variant reports.
// A program without a leader proposes only on demand. A survey, a run without faults, finds that out.
// Most scenes of such a program are turns, in which the processes contest one slot, a phase at a time.
// A driver carries the plan out in a Session, in which each start of a process is a new child process.
// After a failure the plan is shrunk, and a tape of the program's answers makes the verdict.
//
// The last stage runs three Hosts, which give the same program real sockets, files and clocks.
package project
