// Package queue turns the requests of one process into commands for package items. It has no goroutine and no
// clock, so package orderedtest runs it from a seed.
//
//	Uses         items
//	Requests     Queue.Add, Saw, Ready, Release; Group.Load, Limit, Evaluate, End
//	Indications  Request.Done
//
// A process has at most one command in flight for each key. Requests that wait for the same keys form a
// group, which becomes one command. So only processes conflict, and the clients of one process never do.
//
// All steps of a request are in one command, or the later ones wait until the earlier ones are applied. A
// retry therefore never lets a step overtake another (trap A6, docs/traps.md).
//
// # Claims
//
// The leader learns of each decision first, so it would win every conflict. But all processes see each
// rejected command. They treat it as a claim on its keys, and hold back younger requests until the retry is
// applied. A claim lapses if its process stays silent. Claims are not replicated, and safety does not depend
// on them.
package queue
