// Package ordered is an engine of the store on a replicated state machine. All changes have one total order,
// so a change may have several keys. Each process holds all items in memory.
//
//	Implements   kv.Transactor, by Open
//	Uses         machine
//	Requests     those of kv.Transactor; Count, Node, Status, Monitor, Len, Retries; Close
//	Indications  Done, Err
//
// Properties: KE1 to KE11 of package kv/kvtest, and
//
//	KO1 Fair   a process that loses a conflict wins soon: the others hold back their changes of these keys
//
// The function of a change cannot be sent to other processes. So it runs on the local items, and the command
// has the versions that it has read and the items to write. The replicas apply the command if these versions
// are still current. Otherwise the function runs again. For a long value the command has only the bytes that
// differ.
//
// A blind write names its versions too, so a command that arrives late overwrites no later change. No command
// is made while the process knows no leader, nor for a caller whose context has ended.
//
// Without a conflict a change takes one broadcast. A read takes one round trip to a quorum and no fsync.
//
// A version is the number of a change among those of all keys. A deleted key keeps its version for the next
// 262,144 changes, and then has version 0. The function of a change may get an item that an earlier change in
// the same command has made. The version of that item is provisional, and equals no other.
//
// One goroutine runs the functions of all changes of a process, so a slow function delays the others.
package ordered
