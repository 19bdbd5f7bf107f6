// Package stream is total order broadcast between the processes of one machine, in about a microsecond. It
// runs the log of package table on shared memory, without sockets, disks or an event loop.
//
//	err := stream.Format(dir, 3, stream.DefaultRing) // Once, for all processes.
//	s, err := stream.Open(stream.Config{
//		Dir: dir, Process: 1, Processes: 3,
//		Deliver: func(e table.Entry) { fmt.Printf("%d %s\n", e.At, e.Payload) },
//	})
//	at, err := s.Broadcast(ctx, []byte("hello")) // At the leader. Waits until it is delivered.
//
// examples/sequencer is a whole program, and docs/memory.md is the manual.
//
//	Implements   a host for table.Log, with heartbeats and a choice of the leader
//	Uses         seasons/table, internal/rows, node/memory
//	Requests     Format, Open, Broadcast, BroadcastAll, Leader, Close
//	Indications  Config.Deliver, Config.LeaderChanged, Config.Suspected, Done
//
// It has the properties TB1 to TB5 of package table. A leader stays until it is suspected. Then the first
// process that is not suspected takes over.
//
// # Duties of the caller
//
//   - Broadcast at the leader. Other processes return a *NotLeaderError, and do not forward.
//   - Check table.Entry.Missed. The rings are the only history, and leaders do not wait for a suspected
//     process. After a gap, a process needs the application's state from another one.
//   - Expect the last entries again after a crash. Their positions tell duplicates.
//   - Return soon from Config.Deliver. A process that stays in it stops all others once the rings are full.
//
// Assumptions: a majority of the processes is correct, and the machine does not crash.
package stream
