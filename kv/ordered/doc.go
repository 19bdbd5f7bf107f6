// Package ordered is an engine of the store on a replicated state machine. All changes have one total order,
// so a change may have several keys. Each process holds all items in memory.
//
//	Implements   kv.Transactor, by Open
//	Uses         machine
//	Requests     those of kv.Transactor; Count, Node, Status, RewindTime, Monitor, Len, Retries; Close
//	Indications  Done, Err
//
// Properties: KE1 to KE11 of package kv/kvtest, and
//
//	KO1 Fair     a process that loses a conflict wins soon: the others hold back their changes of these keys
//	KO2 Timely   a change that has timed out overwrites no change that was sent afterwards
//
// The function of a change cannot be sent to other processes. So it runs on the local items, and the command
// has the versions that it has read and the items to write. The replicas apply the command if these versions
// are still current. Otherwise the function runs again. A blind write reads nothing, and so has no conflict.
// For a long value the command has only the bytes that differ. A blind write then names its version too,
// unless it has lost conflicts for half a second.
//
// Without a conflict a change takes one broadcast. A read takes one round trip to a quorum and no fsync.
//
// A version is the number of a change among those of all keys. A deleted key keeps its version for the next
// 262,144 changes, and then has version 0. The function of a change may get an item that an earlier change in
// the same command has made. The version of that item is provisional, and equals no other.
//
// One goroutine runs the functions of all changes of a process, so a slow function delays the others.
//
// # Deadlines
//
// A change times out when the deadline of its context passes. Its command has the first deadline of its
// callers, and the replicas refuse it once the agreed time of package machine has reached that. Each later
// command moves the agreed time there, even one that changes nothing, or has other keys or none. A read does
// not, so a change that no command follows may still take effect.
//
// KO2 assumes that the clocks of the processes agree. If they differ, it holds for changes that are sent that
// much after the time-out. It does not hold while the agreed time is ahead of the clocks. A context that is
// cancelled early, or has no deadline, withdraws no command. But a later change of the same key at the same
// Engine always waits for that command, whatever the clocks show.
//
// Commands have no deadline before all replicas have been up together with version 1 of the machine. Until
// then each blind write names its versions, so that it overwrites no later write of a new value.
//
// No command is made while the process knows no leader, nor for a caller whose context has ended.
package ordered
