package storage

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
)

// spoilingWriter changes the bytes that it has written, as a vfs.File may. Pebble's files in memory do that
// under the race detector.
type spoilingWriter struct{ written bytes.Buffer }

func (w *spoilingWriter) Write(p []byte) (int, error) {
	w.written.Write(p)
	for i := range p {
		p[i] = ^p[i] //nolint:staticcheck // A vfs.File may do that.
	}
	return len(p), nil
}

func TestAFileThatChangesItsInputIsFilledWithZeros(t *testing.T) {
	const size = 2 * fillPiece
	f, err := vfs.NewMem().Create("segment", category)
	require.NoError(t, err)
	var w spoilingWriter
	require.NoError(t, fillZeros(f, &w, 0, size, newProgress()))
	require.Equal(t, size, bytes.Count(w.written.Bytes(), []byte{0}))
	require.NoError(t, f.Close())
}

// Each fsync takes a second. The entry does not fit into the segment, so the force waits for a new file.
func TestAForceThatWaitsForANewFileNeedsFewFsyncs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const segment = 32 * fillBytes
		slow := withSlowFsyncs(vfs.NewMem())
		s, err := Open(testDir, testIdentity, Options{FS: slow, SegmentBytes: segment})
		require.NoError(t, err)
		s.Put(1, 1, make([]byte, segment*3/4))
		forced(t, s)
		begun := time.Now()
		s.Put(1, 2, make([]byte, segment/2))
		forced(t, s)
		require.EqualValues(t, 2, s.forcer.log.active.number)
		require.LessOrEqual(t, time.Since(begun), 10*time.Second)
		require.NoError(t, s.Close())
	})
}

// A start without fsyncs leaves a short file, which the next start fills before its first force.
func TestTheFirstForceFillsAShortSegmentWithFewFsyncs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const segment = 32 * fillBytes
		mem := vfs.NewMem()
		s, err := Open(testDir, testIdentity, Options{FS: mem, SegmentBytes: segment, Unforced: true})
		require.NoError(t, err)
		s.Put(1, 1, []byte("short"))
		forced(t, s)
		require.NoError(t, s.Close())

		begun := time.Now()
		s, err = Open(testDir, testIdentity, Options{FS: withSlowFsyncs(mem), SegmentBytes: segment})
		require.NoError(t, err)
		s.Put(1, 2, []byte("short"))
		forced(t, s)
		info, err := s.forcer.log.file.Stat()
		require.NoError(t, err)
		require.EqualValues(t, segment, info.Size())
		require.LessOrEqual(t, time.Since(begun), 20*time.Second)
		require.NoError(t, s.Close())
	})
}

func TestAFileIsFilledInPiecesBesideTheLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		begun := time.Now()
		require.NoError(t, Fill(withSlowFsyncs(vfs.NewMem()), "segment", 8*fillBytes))
		require.GreaterOrEqual(t, time.Since(begun), 8*time.Second)
	})
}

// throttledFile takes half a second to fsync each fillBytes. A file in memory has no sync_file_range.
type throttledFile struct {
	vfs.File
	delay   time.Duration // Each fsync takes so much longer.
	dirty   int
	longest time.Duration // Of its fsyncs.
}

func (f *throttledFile) Write(p []byte) (int, error) {
	f.dirty += len(p)
	return len(p), nil
}

func (f *throttledFile) Sync() error { return f.SyncData() }

func (f *throttledFile) SyncData() error {
	took := f.delay + time.Duration(f.dirty)*time.Second/2/fillBytes
	<-time.After(took)
	f.dirty, f.longest = 0, max(f.longest, took)
	return nil
}

// A long fsync shows no progress, so the process would take its disk for hung.
func TestAThrottledDiskGetsNoLongFsyncOfZeros(t *testing.T) {
	for _, delay := range []time.Duration{0, 1300 * time.Millisecond} {
		synctest.Test(t, func(t *testing.T) {
			plain, err := vfs.NewMem().Create("segment", category)
			require.NoError(t, err)
			f, p := &throttledFile{File: plain, delay: delay}, newProgress()
			p.awaitsFile.Store(true)
			require.NoError(t, fillZeros(f, f, 0, 64*fillBytes, p))
			require.Zero(t, f.dirty)
			require.LessOrEqual(t, f.longest, delay+time.Second)
			require.NoError(t, f.Close())
		})
	}
}

// withSlowFsyncs makes each fsync take a second.
func withSlowFsyncs(fs vfs.FS) vfs.FS {
	return errorfs.Wrap(fs, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpFileSync || op.Kind == errorfs.OpFileSyncData {
			<-time.After(time.Second)
		}
		return nil
	}))
}
