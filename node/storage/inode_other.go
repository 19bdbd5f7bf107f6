//go:build !unix

package storage

import "io/fs"

// This system shows no inodes, so no trail starts.

func sameInode(_, _ fs.FileInfo, _ numbering) bool { return false }

func isDeleted(fs.FileInfo) bool { return false }
