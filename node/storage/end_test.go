package storage

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// cut shortens a file to so many bytes.
func cut(t *testing.T, fs *vfs.MemFS, path string, length int64) {
	t.Helper()
	var left []byte
	change(t, fs, path, func(b []byte) { left = append(left, b[:length]...) })
	f, err := fs.Create(path, category)
	require.NoError(t, err)
	_, err = f.Write(left)
	require.NoError(t, err)
	require.NoError(t, closeAfter(f.Sync(), f))
}

func requireCorrupt(t *testing.T, fs vfs.FS, file string, args ...any) {
	t.Helper()
	_, err := Open(testDir, testIdentity, testOptions(fs))
	var corrupt *CorruptError
	require.ErrorAs(t, err, &corrupt, args...)
	require.Equal(t, file, corrupt.File, args...)
}

// newestFile returns the path of the segment that the file newest tells of, and the watermark. The path is
// empty if there is none.
func newestFile(t *testing.T, fs *vfs.MemFS) (path string, m watermark) {
	t.Helper()
	names, err := fs.List(testDir)
	if err != nil || len(names) == 0 {
		return "", m
	}
	n, err := openWatermarkFile(fs, testDir+"/"+newestName)
	require.NoError(t, err)
	require.NoError(t, n.Close())
	if n.watermark.number == 0 {
		return "", m
	}
	return testDir + "/" + logName + "/" + fileName(n.watermark.number, segmentSuffix), n.watermark
}

// requireCutMissed cuts the last segment of a copy of a file system somewhere. It requires that Open
// notices this. The file newest may not yet tell of that segment, and has only the least length of its file.
func requireCutMissed(t *testing.T, full *vfs.MemFS, rng *rand.Rand) {
	t.Helper()
	fs := copyOf(full)
	told, m := newestFile(t, fs)
	if told == "" {
		return
	}
	names, err := fs.List(testDir + "/" + logName)
	require.NoError(t, err)
	last := uint32(0)
	for _, name := range names {
		number, _ := segmentNumber(name)
		last = max(last, number)
	}
	path, length := testDir+"/"+logName+"/"+fileName(last, segmentSuffix), int64(0)
	change(t, fs, path, func(b []byte) { length = rng.Int64N(min(int64(len(b)), m.fileBytes)) })
	cut(t, fs, path, length)
	requireCorrupt(t, fs, path, "cut to %d bytes", length)
}

// stopped returns the files of two processes with the same records: one was closed, and the other was
// killed.
func stopped(t *testing.T) (closed, killed *vfs.MemFS) {
	t.Helper()
	closed = vfs.NewCrashableMem()
	s := openTest(t, closed)
	for i := range uint64(30) {
		s.Put(1, i, patterned(40, 'a'))
		forced(t, s)
	}
	killed = copyOf(closed)
	require.NoError(t, s.Close())
	return closed, killed
}

// Without forces, a file has no length before it is written to. After a Close, Open notices a cut all the
// same.
func TestCutOfWhatIsNotForced(t *testing.T) {
	fs := vfs.NewCrashableMem()
	opts := testOptions(fs)
	opts.Unforced = true
	s, err := Open(testDir, testIdentity, opts)
	require.NoError(t, err)
	for i := range uint64(30) {
		s.Put(1, i, patterned(40, 'a'))
		forced(t, s)
	}
	killed := copyOf(fs)
	require.NoError(t, s.Close())
	path, m := newestFile(t, fs)
	require.Zero(t, m.fileBytes)
	require.Len(t, contents(reopened(t, killed), 1), 30)
	again := copyOf(fs)
	for length := m.end - 1; length >= 0; length-- {
		cut(t, again, path, length)
		requireCorrupt(t, again, path, "cut to %d bytes", length)
	}
	require.Len(t, contents(reopened(t, fs), 1), 30, "and with forces from now on")
}

// After a Close, Open notices zeros at the end, however few.
func TestEveryClearedEndIsMissed(t *testing.T) {
	closed, _ := stopped(t)
	path, m := newestFile(t, closed)
	fs := copyOf(closed)
	for from := m.end - 1; from >= 0; from-- {
		changed := false
		change(t, fs, path, func(b []byte) {
			changed = b[from] != 0
			b[from] = 0
		})
		if changed {
			requireCorrupt(t, fs, path, "cleared from %d on", from)
		}
	}
}

// At a checkpoint, the file newest says how far the log is durable. From then on, Open notices any damage
// before that.
func TestACheckpointTellsTheEnd(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	s.Put(1, 1, patterned(40, 'a'))
	s.History.Append([]byte("batch"), false)
	require.NoError(t, forceHistory(s.History))
	end := s.forcer.log.w.synced
	s.watermarks.pending.Wait()
	killed := copyOf(fs)
	require.NoError(t, s.Close())
	path, m := newestFile(t, killed)
	require.Equal(t, end, m.end)
	change(t, killed, path, func(b []byte) { clear(b[end-1:]) })
	requireCorrupt(t, killed, path)
}
