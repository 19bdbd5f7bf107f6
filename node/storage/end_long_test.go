//go:build long

package storage

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// Open notices that the file of the newest segment was cut, however much is gone, and whether the process
// was closed or killed.
func TestEveryCutIsMissed(t *testing.T) {
	closed, killed := stopped(t)
	for _, full := range []*vfs.MemFS{closed, killed} {
		path, _ := newestFile(t, full)
		fs := copyOf(full)
		for length := testOptions(fs).SegmentBytes - 1; length >= 0; length-- {
			cut(t, fs, path, length)
			requireCorrupt(t, fs, path, "cut to %d bytes", length)
		}
	}
}

// Older builds have not written down how long the files are. Open notices a cut within a record all the
// same.
func TestCutOfAnEarlierBuild(t *testing.T) {
	fs := vfs.NewCrashableMem()
	const size = 8 * blockBytes
	open := func(fs vfs.FS) (*Storage, error) {
		opts := testOptions(fs)
		opts.SegmentBytes = size
		return Open(testDir, testIdentity, opts)
	}
	s, err := open(fs)
	require.NoError(t, err)
	ends := map[int64]bool{}
	for i := range uint64(9) {
		ends[s.forcer.log.w.position()] = true
		s.Put(1, i, patterned(int(i)*blockBytes/7, 'a'))
		forced(t, s)
	}
	end := s.forcer.log.w.position()
	require.NoError(t, s.Close())
	change(t, fs, testDir+"/"+newestName, func(b []byte) {
		for place := range 2 {
			clear(b[place*slotDistance+numberBytes:][:slotDistance-numberBytes])
		}
	})
	path, m := newestFile(t, fs)
	require.Equal(t, watermark{number: 1}, m)
	after := copyOf(fs)
	for length := int64(1); length < end; length += 307 {
		cut(t, after, path, length)
		if !ends[length] {
			_, err := open(after)
			var corrupt *CorruptError
			require.ErrorAs(t, err, &corrupt, "cut to %d bytes", length)
			require.Equal(t, path, corrupt.File)
		}
		after = copyOf(fs)
	}
	s, err = open(fs)
	require.NoError(t, err)
	require.Len(t, contents(s, 1), 9)
	require.NoError(t, s.Close())
}
