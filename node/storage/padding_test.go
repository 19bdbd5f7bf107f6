package storage

import (
	"bytes"
	"io"
	"math"
	"os"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// buffer is a file in memory of a fixed length.
type buffer []byte

func (b buffer) WriteAt(p []byte, at int64) (int, error) {
	if copy(b[at:], p) < len(p) {
		return 0, io.ErrShortWrite
	}
	return len(p), nil
}

// After a record of any length, padding ends with a page, or leaves no room for an entry. It can be read, and
// stays within the file.
func TestPaddingEndsWithAPage(t *testing.T) {
	const size = blockBytes + pageBytes
	file := make(buffer, size)
	for length := blockBytes - 300; length < size-100; length++ {
		clear(file)
		l := &forcedLog{size: size, w: chunkWriter{file: file, number: 1}, inRecord: true}
		l.w.beginRecord()
		writeEntry(&l.w, &entry{kind: kindBatch, key: 1, value: make([]byte, length)})
		l.pad()
		l.w.flush()
		require.NoError(t, l.w.err)
		end, err := readRecords(bytes.NewReader(file), 1, math.MaxInt64, func(_ int64, p []byte) error {
			return decodeEntries(p, func(int, *entry) error { return nil })
		})
		require.NoError(t, err)
		require.Equal(t, l.w.position(), end)
		require.True(t, end%pageBytes == 0 || end+sizeOf(0) > size, "after %d bytes", length)
		require.Less(t, l.padding, int64(pageBytes+leastPadding+129))
	}
}

// roomy is a disk with so many free bytes.
type roomy struct {
	vfs.FS
	free uint64
}

func (r roomy) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{AvailBytes: r.free, TotalBytes: 1 << 40}, nil
}

// overwrite forces records of one key until the log is in that segment.
func overwrite(t *testing.T, s *Storage, size int, until uint32) {
	t.Helper()
	for s.forcer.log.active.number < until {
		s.Put(3, 0, patterned(size, 'a'))
		forced(t, s)
		settle(s)
	}
}

// A disk that just holds its log gets padding only for much larger forces.
func TestPaddingNeedsRoom(t *testing.T) {
	const segment, reserve = 4 * blockBytes, reserveSegments * 4 * blockBytes
	for free, padded := range map[uint64]bool{reserve + segment: false, reserve + 3*segment: true} {
		s := openReusing(t, roomy{vfs.NewMem(), free})
		for range 10 { // These segments stay.
			s.History.Append(patterned(segment*3/4, 'a'), false)
			settle(s)
		}
		overwrite(t, s, 2*pageBytes, 18)
		require.Equal(t, padded, s.forcer.log.padded, "with %d bytes free", free)
		require.NoError(t, s.Close())
	}
}

// If the forces become small, a padded segment ends early and gives its room back.
func TestSmallForcesEndAPaddedSegment(t *testing.T) {
	dir := t.TempDir()
	opts := reusing(vfs.Default)
	s, err := Open(dir, testIdentity, opts)
	require.NoError(t, err)
	l := s.forcer.log
	overwrite(t, s, 2*pageBytes, 5)
	require.True(t, l.padded)
	for key := range uint64(30) {
		s.Put(1, key, []byte("small"))
		forced(t, s)
		settle(s)
	}
	require.False(t, l.padded)
	info, err := os.Stat(l.files.path(5))
	require.NoError(t, err)
	require.EqualValues(t, blockBytes, info.Size())
	require.NoError(t, s.Close())
	s, err = Open(dir, testIdentity, opts)
	require.NoError(t, err)
	require.Len(t, contents(s, 1), 30)
	require.NoError(t, s.Close())
}
