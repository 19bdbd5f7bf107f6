//go:build unix

package dirs

import (
	"io/fs"
	"syscall"
)

// Owner returns the id of the user that a file belongs to, if the file system has one.
func Owner(info fs.FileInfo) (user int, known bool) {
	stat, known := info.Sys().(*syscall.Stat_t)
	if !known {
		return 0, false
	}
	return int(stat.Uid), true
}

// group returns the id of the group of a file whose Owner is known.
func group(info fs.FileInfo) int { return int(info.Sys().(*syscall.Stat_t).Gid) }
