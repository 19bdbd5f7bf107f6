package process

// Memory is regions of bytes that all processes read and write, without a step of any other process. Its
// methods are the one-sided operations of an RDMA card. Regions fail independently of the processes, and
// their bytes survive the crash of a process. A new region holds zeros.
//
// The operations of a process on one region take effect, and complete, in the order of the calls. An
// operation on a region that has failed never completes. After a crash of the process, an operation in
// flight has taken effect in part or not at all. That does not change any more.
//
// Only an operation on a single word of 8 bytes is atomic. The bytes of a longer one move in any order, so a
// Read may see a part of a concurrent Write.
//
// Each region has one permission: the highest epoch that was passed to Revoke, 0 at first.
type Memory interface {
	// Regions is how many regions there are, the same at all processes. They are numbered from 0.
	Regions() int
	// Size is the length of each region in bytes. Offsets and lengths must be multiples of 8, and within it.
	Size() uint64
	// Read copies the bytes from an offset on into a buffer. The caller must not use the buffer before done.
	Read(region int, offset uint64, into []byte, done func())
	// Write copies data to an offset. The caller must not change data before done, which may be nil.
	//
	// Done gets the permission as it was after the write. If that is at most epoch, the data was complete
	// before any higher Revoke took effect. Otherwise the write is late: any part of it may have landed. A
	// card refuses a late write, but shared memory cannot. A write with epoch 0 is never refused.
	Write(region int, offset uint64, data []byte, epoch uint64, done func(permission uint64))
	// Revoke takes the permission from all lower epochs. Done gets the permission, which is at least epoch.
	Revoke(region int, epoch uint64, done func(permission uint64))
}
