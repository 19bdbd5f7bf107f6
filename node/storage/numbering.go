package storage

// numbering says which numbers identify a file on some file system.
type numbering int

const (
	// unreliable is any file system that is not known to keep inode numbers. With FUSE, FAT or a network, a
	// file can get another number, and would then look like its own copy.
	unreliable numbering = iota
	byDeviceAndInode
	// byInode is overlayfs, where each mount of the same files has a new device number.
	byInode
)
