// Package watch serves etcd's watches at one process. Nothing of it is replicated.
//
//	Implements   store.Observer, by Hub; a stream of etcd's service Watch, by Hub.Serve
//	Uses         the log of a store.Store
//
// Properties:
//
//	EW1 Ordered       a watcher gets each change of its span from its first revision on, once and in order,
//	                  until it is cancelled or the next one is compacted
//	EW2 Atomic        the events of one revision are in one response, or in the fragments of one
//	EW3 Bookmarked    after a progress notification of a revision, no event up to that revision follows
//	EW4 Independent   a stream that does not read holds up neither another stream nor the applier
//	EW5 Bounded       a stream holds two queues of about queueBytes, and one revision more for a watcher;
//	                  in package server, all streams together hold what their room grants
//
// A watcher is in one of two states. While it is current, it is in the hub's index, and the applier puts its
// events into the queue of its stream. If that queue is full or gets no room, the watcher falls behind, and
// keeps only its next revision. Its stream then reads the store's log for it, as fast as the client receives.
// A watcher of past revisions begins in that state, and an image puts all watchers there.
package watch
