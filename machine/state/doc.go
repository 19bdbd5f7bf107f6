// Package state applies delivered batches to a machine. It is the sequential part of a replica, without a
// goroutine or a clock. So package machine, the simulator and the search run the same code.
//
//	Implements   Applier: commands, sessions, terms, versions, time, the sum of results, images, marks
//	Uses         Machine, Files, tob.Clients
//	Requests     Recover, Apply, Snapshot, Pass, Sync, Restore
//	Indications  the Outcome of each entry of this process; a Trail of the progress
//
// Package machine states the properties. The words, from small to large:
//
//	entry    a command, the opening of a session (parcel.go), or a claim, a stamp or a rise (kinds.go)
//	parcel   the entries that a process broadcasts as one message
//	head     all that a replica keeps beside the machine, as of one instance (head.go)
//	mark     a head with only those sessions that have changed since the stored head (durable.go)
//	image    a head, and the machine's state as of the same instance
//	cut      an instance at which all replicas write an image, if the variant has liars (cut.go)
package state
