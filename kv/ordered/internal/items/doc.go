// Package items is the replicated state of package kv/ordered: all items, and the commands that change them.
//
//	Implements   machine.Machine, by State
//	Requests     Command.Append; State.Apply, Get, List, All, Snapshot, Restore
//	Indications  State.Changed, State.Contested
//
// A command names the versions that its process has read, and the items to write. It is applied if all these
// versions are current, and the agreed time has not reached its deadline. Otherwise it changes nothing.
//
// Commands and images are stored, so each begins with the number of its format.
package items
