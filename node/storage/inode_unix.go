//go:build unix

package storage

import (
	"io/fs"
	"syscall"
)

// sameInode is os.SameFile, which does not accept the FileInfo of a vfs.FS.
func sameInode(a, b fs.FileInfo, by numbering) bool {
	x, hasX := a.Sys().(*syscall.Stat_t)
	y, hasY := b.Sys().(*syscall.Stat_t)
	if !hasX || !hasY || x.Ino != y.Ino {
		return false
	}
	return by == byInode || x.Dev == y.Dev
}

// isDeleted reports whether an open file has lost its last name.
func isDeleted(info fs.FileInfo) bool {
	stat, has := info.Sys().(*syscall.Stat_t)
	return has && stat.Nlink == 0
}
