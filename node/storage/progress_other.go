//go:build !linux

package storage

import "github.com/cockroachdb/pebble/v2/vfs"

// writeBack leaves everything to the fsync: only Linux writes a part of a file.
func writeBack(vfs.File, int64, int64, *progress) error { return nil }
