//go:build long

package storage

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// tight is a disk that always tells of so little room that the log compacts, and begins short segments. Its
// writes never fail.
type tight struct{ vfs.FS }

func (tight) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{AvailBytes: 14 << 10, TotalBytes: 1 << 20}, nil
}

func TestCrashAtEveryWriteOnATightDisk(t *testing.T) {
	on := func(fs vfs.FS) vfs.FS { return tight{fs} }
	crashAtEveryWrite(t, 2, on)
	historyCrashAtEveryWrite(t, 2, on)
}
