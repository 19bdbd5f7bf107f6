package dirs

import "golang.org/x/sys/unix"

// Undelegated returns the flag with which a file below dir is opened without a delegation of NFS. Other
// machines would wait for that delegation until the lease of a dead holder ends. The flag is 0 off NFS.
func Undelegated(dir string) int {
	if s := (unix.Statfs_t{}); unix.Statfs(dir, &s) == nil && s.Type == unix.NFS_SUPER_MAGIC {
		return unix.O_DIRECT // NFS demands no alignment.
	}
	return 0
}

// Room returns the free and all bytes and inodes of the file system of an open file, or 0 if it tells none.
func Room(fd uintptr) (free, size, freeInodes, inodes uint64) {
	var s unix.Statfs_t
	_ = unix.Fstatfs(int(fd), &s) // A failure leaves zeros.
	return s.Bavail * uint64(s.Frsize), s.Blocks * uint64(s.Frsize), s.Ffree, s.Files
}
