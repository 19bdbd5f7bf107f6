package process

// Disks are disks that all processes share (§6.3), and that fail independently of them. On each
// disk every process has a block of its own for each key. No operation returns an error. On a disk that
// hangs, returns errors or is gone, it waits until the disk is back with its contents.
type Disks[B any] interface {
	// Count is how many disks there are, the same at all processes. They are numbered from 0.
	// Disks that a Sharing adds have the next numbers, and are not counted.
	Count() int
	// Write replaces this process's block of key on a disk, and calls done once it is durable
	// there. A read sees the old block or the new one. After a crash before done, either of them is
	// there, and stays.
	Write(disk int, key uint64, block B, done func()) (cancel func())
	// Read calls done with the blocks of key on a disk, of all processes that have written one,
	// in ascending order of their owners.
	//
	// The operations of a process on one key of one disk are carried out in the order of the calls. After
	// cancel, done is not called. A cancelled write may still be carried out, but not out of order.
	Read(disk int, key uint64, done func(blocks []Block[B])) (cancel func())
	// Forget says that this process no longer needs the blocks of any key below the one given, not
	// even after a crash. Blocks that no process needs are removed at some time.
	Forget(below uint64)
}

// Block is a block on one of the Disks, with the process that has written it.
type Block[B any] struct {
	Owner ID
	Block B
}

// Dropper is Disks that can remove blocks which another process still needs.
type Dropper interface {
	// Drop removes this process's blocks below a key, at some time. It only affects keys that this process
	// has forgotten. A Read that would miss a dropped block never calls done, and holds up no other
	// operation. Other Reads below the key may do the same.
	Drop(below uint64)
}

// Diagnoser is Disks that can tell which of them fail. The answer may be wrong, so only progress may depend
// on it.
type Diagnoser interface {
	// Fails reports whether a disk hangs or returns errors for this process. It does not block.
	Fails(disk int) bool
}

// Sharer is Disks whose processes and disks may change. A Read finds the blocks of all processes, also of
// those that the reader has never heard of.
type Sharer interface {
	// Share takes the configurations of this process. A Forget must not pass a configuration that Share has
	// not told.
	Share(s Sharing)
}

// Sharing says which processes use the disks.
type Sharing struct {
	// Changed is false while Processes are the founders. Their blocks go without a trace, so a process that
	// joins must not read a key from before the first change. All other blocks go like dropped ones.
	Changed bool
	// Processes need each block until they forget it.
	Processes []ID
	// Retired have no block from the key From on. The other processes remove their blocks.
	Retired []ID
	From    uint64
	// Disks has all disks that there have been, by their numbers. Nil is for those of Count.
	Disks []SharedDisk
}

// SharedDisk is one of the Disks in a configuration.
type SharedDisk struct {
	// Name tells an added disk from all others, and Path says where it is. Only hosts give the texts a
	// meaning. They are empty for the disks that the cluster began with.
	Name, Path string
	State      DiskState
}

// DiskState says whether a shared disk is needed.
type DiskState uint8

// The states of a shared disk, in the order in which it has them.
const (
	DiskUsed    DiskState = iota // It counts for the instances of the configuration.
	DiskLeaving                  // It counts only for earlier instances, which some member still lacks.
	DiskRetired                  // It is free.
)

// String is "used", "leaving" or "retired".
func (s DiskState) String() string {
	return [...]string{"used", "leaving", "retired"}[min(s, DiskRetired)]
}
