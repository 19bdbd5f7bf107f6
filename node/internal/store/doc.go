// Package store gives the parts of a process their stable storage, a process.Store on the write-ahead log.
//
// An fsync takes longer than all else that a decision needs, and the event loop must go on meanwhile. So Put
// only appends. Sync makes all records of one iteration durable together, and then runs their callbacks.
//
// # Slow disks
//
// The disks of a cluster are usually equal, so a burst keeps all of them busy at once. That must seldom cause
// an election. So a process is unhealthy only once an fsync has waited maxStandstill without progress. The
// log is written in pieces of 256 KiB, and each piece that the disk takes is progress. For a file in the page
// cache, Linux's sync_file_range shows the pieces. An fsync that shows no progress for so long counts as a
// hang. If it ends after all, that suspicion was wrong, and the limit grows (stalls).
//
// A leader whose disk alone is slow is replaced, and a follower with such a disk falls silent likewise:
//
//   - Under a heavy load it reaches MaxBacklog, takes no packets, and so answers no probes (Behind).
//   - Under a light load the others decide a value that its disk has not even begun. A long fsync then stops
//     its heartbeats, although the process stays healthy (KeepsUp).
//
// A leader stays if its disk ends each value before the next one comes. That does no harm where the others
// can decide without that disk. The remaining variants need a trial.
//
// These rules avoid elections, and loggedValues lets an election end on a slow disk. Both are needed, because
// a leader can die during a burst.
package store
