// Package memory gives the processes of one machine memory that they share: files that each of them maps,
// called segments. They are usually in /dev/shm. docs/memory.md is the manual.
//
//	err := memory.Format(dir, memory.Layout{…})  // once, for the whole cluster
//	set, err := memory.Open(memory.Config{…})    // in each process
//	card := memory.NewCard(set, notify)          // read, write and revoke, with completions
//	set.Segment(0).Word(offset)                  // or the words and bytes themselves
//
// In the terms of this repository:
//
//	Implements   process.Memory, by NewCard
//	Uses         mmap; no goroutine
//	Requests     Format, FormatFor, Open, Enter, Claim, Close; Read, Write, Revoke, Poll
//	Indications  done of each operation, in Poll
//
// The directory has these files:
//
//	segment1     a header of 4,096 bytes, and then the bytes of region 0
//	p2.lock      is locked by p2 while it runs
//	format.lock  is locked during Format
//
// The first line of a header is JSON: the format, the Layout, the number of the segment, and a random name
// of the set. The last 64 bytes of the header have the permission, and the words of Enter and Claim.
//
// Assumptions: processes crash, and the machine does not. Segments are never fsynced, so Open refuses those
// from before the last boot. No program shortens a segment: a process that touches the lost part gets SIGBUS.
//
// Shared memory cannot refuse a write. So Write stores its bytes, and then loads the permission. Revoke
// stores the permission before any later Read loads bytes. So of a write and a revocation, at least one sees
// the other.
package memory
