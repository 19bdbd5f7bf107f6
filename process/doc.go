// Package process is the paper's model of a process (§2). Processes crash and may recover, and links lose
// messages. Links, stable storage, a clock and randomness are small interfaces, called capabilities. A
// part's constructor takes only the capabilities that the part needs. The register has no clock, for
// example, and so cannot depend on time.
//
//	Implements   nothing: the hosts do (sim simulates, node is real, explore searches all states)
//	Used by      every protocol part
//
// Parts may assume this of their capabilities:
//
//	Net     §2.2   a message may be lost, delayed, overtaken, and duplicated a finite number of times, but
//	               not invented; if it is sent again and again to a correct process, it arrives
//	Disk    §2.1   a record that was reported durable survives every crash
//	Disks   §6.3   the same, on disks that all processes share
//	Memory         bytes that all processes share survive the crash of a process; a long write may be torn
//	Clock          time-outs, but no bound that always holds; register, consensus and tob have no clock
//	Rand           one source for each process, seeded so that a run can be replayed
//
// # The event loop
//
// All parts of a process run on one event loop: one handler after the other, each to its end. A part
// needs no locks.
//
//   - A callback never runs before the call that it was given to has returned.
//   - It runs at most once.
//   - It never runs after a crash of the process.
//
// A process that recovers builds its parts again from what its storage returns.
package process
