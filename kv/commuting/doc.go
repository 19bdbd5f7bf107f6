// Package commuting is an engine of the store on Generalized Paxos. Each process holds all items, and applies
// commands as they become stable. Commands on different keys commute, and so do reads of one key.
//
//	Implements   kv.Engine, by Open
//	Uses         machine.Follower with the seasons generalized, fall and spring
//	Requests     those of kv.Engine; Node, Status, Monitor, Close
//	Indications  Done, Err
//
// Properties: KE1 to KE8 and KE10 of package kv/kvtest.
//
// The function of a change cannot be sent to other processes. So it runs on the local item, and the command
// is a compare-and-set on that item's version. If another process has changed the key first, the function
// runs again. Operations that wait for one key share a command.
//
// Without contention an operation takes one round trip and one fsync, at any process and for any key.
//
// # Snapshots
//
// Each command is applied twice. When it is stable, it changes an overlay that callers see. When it is
// delivered, it changes the items below, which are a machine.Machine. Package machine writes their images,
// truncates the history, and fetches an image for a process that was away. An image therefore has exactly the
// commands below an instance.
//
// After a start or a fetch, the items lack commands that will never be stable here. Until they have caught
// up, commands are answered at their delivery. A change that a fetched image covers has an unknown outcome.
//
// Limits:
//
//   - All items are in memory and in each image, with the version of each deleted key.
//   - The members never change.
//   - A process may lose a contended key to others until its caller gives up.
//   - The commands of one process have one client. They never collide with each other, but wait behind one
//     of them that has collided.
//   - Each call of List conflicts with all writes, and sorts all keys.
package commuting
