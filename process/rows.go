package process

// Counters is the number of counters in one of the Rows.
const Counters = 7

// Rows is a table in one-sided memory, with a row for each process: some counters, and an area of bytes. Only
// its owner writes a row. The others read it without the owner's help, as through an RDMA card. A new row is
// all zeros. No operation waits or fails.
//
//   - A process sees its own stores and writes at once. They survive a crash, which may tear a Write.
//   - Another process sees them late, but in their order. It never sees an earlier state again, not even
//     after its own restart. It sees all of them in the end, if the owner is correct.
//   - A Store is atomic. A Write is not: a Read beside it returns any mix of old and new bytes.
type Rows interface {
	// Self is the owner of the row that Store and Write change.
	Self() ID
	// All is every process, Self included, in ascending order. The caller must not change it.
	All() []ID
	// Size is the number of bytes in the area of each row.
	Size() int
	// Store sets a counter, from 0 to Counters − 1.
	Store(counter int, v uint64)
	// Load returns a counter of a process.
	Load(p ID, counter int) uint64
	// Write copies b to an offset of the area.
	Write(offset int, b []byte)
	// Read fills b from an offset of the area of a process.
	Read(p ID, offset int, b []byte)
}

// WatchedRows are Rows for a part on an event loop, which cannot poll.
type WatchedRows interface {
	Rows
	// Watch sets the function that the loop calls after a Store of another process has become visible. One
	// call may stand for many stores.
	Watch(changed func())
}
