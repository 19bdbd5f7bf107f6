package image

import (
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// cramped is a file system that claims so many free bytes.
type cramped struct {
	vfs.FS
	free uint64
}

func (c *cramped) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{AvailBytes: c.free}, nil
}

func TestAnImageLeavesRoomForTheLog(t *testing.T) {
	fs := &cramped{vfs.NewMem(), 3 * contentBytes / 2}
	s := open(t, fs)
	_, err := s.WriteImage(5, testHead, writing(large))
	require.ErrorIs(t, err, syscall.ENOSPC)
	names, err := fs.List(testDir)
	require.NoError(t, err)
	require.Empty(t, names)

	requireImage(t, s, save(t, s, 5, small), small)
	fs.free = 3 * contentBytes
	requireImage(t, s, save(t, s, 6, large), large)
}
