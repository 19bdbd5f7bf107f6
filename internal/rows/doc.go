// Package rows puts the table of package table into a segment that the processes of one machine share.
//
//	Implements   process.Rows, by New; a bell on which a process sleeps until another one stores
//	Uses         node/memory; futexes on Linux, and short sleeps elsewhere
//	Used by      node, for the season table; node/stream
//
// The segment has one row after the other, in the order of the processes. Words are in native byte order.
//
//	offset   written by
//	0        the owner     process.Counters words
//	128      all           the bell: not zero while the owner may sleep
//	136      the owner     a word for heartbeats
//	256      the owner     the ring
//
// The counters share one cache line, so a reader pays one miss for all of them. The bell is on another line,
// which stays in every cache while the owner is awake.
package rows
