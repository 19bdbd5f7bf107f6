//go:build darwin || freebsd

package disks

import "golang.org/x/sys/unix"

// isNFS reports whether a directory is on a mount of NFS.
func isNFS(dir string) bool {
	var system unix.Statfs_t
	err := unix.Statfs(dir, &system)
	return err == nil && unix.ByteSliceToString(system.Fstypename[:]) == "nfs"
}
