package storage

import "golang.org/x/sys/unix"

// numberingOf looks at the file system of an open file.
func numberingOf(fd uintptr) numbering {
	var system unix.Statfs_t
	if unix.Fstatfs(int(fd), &system) == nil && unix.ByteSliceToString(system.Fstypename[:]) == "apfs" {
		return byDeviceAndInode
	}
	return unreliable
}
