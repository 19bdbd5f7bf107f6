//go:build !darwin && !freebsd

package disks

import "paxon/internal/dirs"

// isNFS reports whether a directory is known to be on a mount of NFS.
func isNFS(dir string) bool { return dirs.Undelegated(dir) != 0 }
