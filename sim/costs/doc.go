// Package costs counts what a delivered message costs in a stable period of a composition: communication
// steps, messages and forced logs. The paper compares its variants in this way.
//
//	Implements   Count; Loads, which has the share of each process
//	Uses         sim: a world without faults. A message takes a millisecond, an fsync a microsecond, and
//	             a read of a shared disk a nanosecond. So a duration says how many of each came one after
//	             the other. A second run swaps the first two units, because a message can hide an fsync.
//
// Count counts the sends and puts of a run. It leaves out heartbeats, and packets that only acknowledge
// other packets: their number depends on time, not on decisions. A season marks such a message of its own
// by a method Periodic(), which is never called. How a message prints does not matter. A message or fsync
// counts at the process where it happens. A message of a process to itself does not count.
package costs
