// Package slots keeps the blocks of shared disks in one-sided memory. Summer runs on it unchanged, and the
// season grant adds permission. Each region of the memory is one disk.
//
//	Implements   process.Disks[register.Copy], by New; Under puts a variant on it
//	Uses         process.Memory
//	Requests     Write, Read, Forget; Store and Revoke, with permission
//	Indications  done of each operation; Config.Crowded, Config.Overtaken
//
// # A region
//
// Every byte has one owner, and no other process writes it.
//
//	tops    for each owner, a word that is at least the highest key which it has written
//	table   for each slot and owner, two entries of 256 bytes; a key has the slot key mod Layout.Slots
//	heaps   for each owner, a ring and two spare areas, with the values that do not fit into an entry
//
// # Torn blocks
//
// An entry has a checksum and a sequence number. The owner writes the two entries of a slot in turn, so a
// torn write leaves the previous block whole. The valid entry with the higher number counts.
//
// A reader that finds a torn entry reads the slot again, until it gets the same bytes twice. The whole entry
// was then the newest during the first of these reads. So a reader never waits for a writer that has crashed.
//
// A long value is written before its entry, which has its checksum. The value that it replaces stays until
// that entry is written.
//
// # Bounded memory
//
// An owner reuses a slot, or a part of its ring, once it has forgotten the key there. It does not wait for
// other processes. A reader notices the reuse by a later key or by a checksum. Its Read then never returns,
// as after process.Dropper.Drop. That process needs the history or an image of another one.
//
// A write without room waits for Forget, and Config.Crowded asks for one. The lowest key that is not
// forgotten can always be written, because the spare areas are for it alone. So a full region is no deadlock.
//
// Properties: those of process.Disks, for keys from 1 on and values of at most Layout.MaxValue bytes.
//
// Assumptions: the processes do not change, and a key that was forgotten stays forgotten after a crash. Only
// the owner changes its bytes: a damaged entry looks like a torn one, and the previous block counts.
package slots
