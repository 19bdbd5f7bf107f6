//go:build unix

package storage

import (
	"io/fs"
	"syscall"
)

// sameInode is os.SameFile, which does not accept the FileInfo of a vfs.FS.
func sameInode(a, b fs.FileInfo) bool {
	x, hasX := a.Sys().(*syscall.Stat_t)
	y, hasY := b.Sys().(*syscall.Stat_t)
	return hasX && hasY && x.Dev == y.Dev && x.Ino == y.Ino
}

// isDeleted reports whether an open file has lost its last name.
func isDeleted(info fs.FileInfo) bool {
	stat, has := info.Sys().(*syscall.Stat_t)
	return has && stat.Nlink == 0
}
