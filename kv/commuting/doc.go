// Package commuting is an engine of the store on Generalized Paxos. Each process holds all items, and applies
// commands as they become stable. Commands on different keys commute, and so do reads of one key.
//
//	Implements   kv.Engine, by Open
//	Uses         node.Node with the seasons generalized, fall and spring
//	Requests     those of kv.Engine; Node, Close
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
// Limits:
//
//   - There are no snapshots. The history keeps every command, reads included, and a start replays all of it.
//   - All items are in memory, with the version of each deleted key.
//   - The members never change.
//   - A process may lose a contended key to others until its caller gives up.
//   - The commands of one process have one client. They never collide with each other, but wait behind one
//     of them that has collided.
//   - Each call of List conflicts with all writes, and sorts all keys.
package commuting
