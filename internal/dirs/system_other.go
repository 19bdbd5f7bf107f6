//go:build !linux

package dirs

// Undelegated returns 0: this system has no flag that declines a delegation of NFS.
func Undelegated(string) int { return 0 }

// Room returns zeros: only Linux is asked.
func Room(uintptr) (free, size, freeInodes, inodes uint64) { return 0, 0, 0, 0 }
