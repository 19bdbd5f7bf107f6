package storage

import "golang.org/x/sys/unix"

// zfsMagic is missing in package unix.
const zfsMagic = 0x2fc12fc1

// numberingOf looks at the file system of an open file.
func numberingOf(fd uintptr) numbering {
	var system unix.Statfs_t
	if unix.Fstatfs(int(fd), &system) != nil {
		return unreliable
	}
	switch uint32(system.Type) {
	case unix.EXT4_SUPER_MAGIC, unix.XFS_SUPER_MAGIC, unix.BTRFS_SUPER_MAGIC, unix.F2FS_SUPER_MAGIC,
		unix.TMPFS_MAGIC, zfsMagic:
		return byDeviceAndInode
	case unix.OVERLAYFS_SUPER_MAGIC:
		return byInode
	}
	return unreliable
}
