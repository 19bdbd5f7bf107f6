package storage

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// laggingFS is a file system on which the fsyncs and writes of the log take a time.
type laggingFS struct {
	vfs.FS
	fsync, write lag
}

type lag struct{ nanoseconds atomic.Int64 }

func (l *lag) set(d time.Duration) { l.nanoseconds.Store(int64(d)) }
func (l *lag) pass()               { <-time.After(time.Duration(l.nanoseconds.Load())) }

func (fs *laggingFS) OpenReadWrite(
	name string, c vfs.DiskWriteCategory, _ ...vfs.OpenOption,
) (vfs.File, error) {
	f, err := fs.FS.OpenReadWrite(name, c)
	return laggingFile{f, fs}, err
}

type laggingFile struct {
	vfs.File
	fs *laggingFS
}

func (f laggingFile) SyncData() error { return f.Sync() }

func (f laggingFile) Sync() error {
	f.fs.fsync.pass()
	return f.File.Sync()
}

func (f laggingFile) WriteAt(p []byte, at int64) (int, error) {
	f.fs.write.pass()
	return f.File.WriteAt(p, at)
}

// onLaggingDisk runs a test in virtual time, on a storage whose disk is quick at first.
func onLaggingDisk(t *testing.T, test func(t *testing.T, s *Storage, fs *laggingFS)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		fs := &laggingFS{FS: vfs.NewMem()}
		s := openTest(t, fs)
		defer func() { require.NoError(t, s.Close()) }()
		test(t, s, fs)
	})
}

// putAsALoop stores a record as an event loop does, and reports whether the loop has done the fsync.
func putAsALoop(t *testing.T, s *Storage) (inline bool) {
	t.Helper()
	s.Put(1, 1, []byte("x"))
	inline, err := s.ForceIfQuick()
	require.NoError(t, err)
	if !inline {
		forced(t, s)
	}
	synctest.Wait()
	return inline
}

func TestADiskIsQuickAgainAfterAHiccup(t *testing.T) {
	onLaggingDisk(t, func(t *testing.T, s *Storage, fs *laggingFS) {
		t.Helper()
		const milliseconds = 20
		for _, operation := range []*lag{&fs.fsync, &fs.write} {
			operation.set(milliseconds * time.Millisecond)
			require.True(t, putAsALoop(t, s))
			operation.set(quickFsync)
			<-time.After(time.Hour)
			for range milliseconds {
				require.False(t, putAsALoop(t, s))
			}
			require.True(t, putAsALoop(t, s))
			operation.set(0)
		}
	})
}

func TestAShortHiccupDoesNotShortenTheProbationOfAHang(t *testing.T) {
	var p probation
	p.note(time.Hour)
	p.note(2 * quickFsync)
	for range maxProbation {
		require.False(t, p.over())
		p.note(0)
	}
	require.True(t, p.over())
}

func TestAStartFindsOutASlowDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fs := &laggingFS{FS: vfs.NewMem()}
		for _, fsync := range []time.Duration{time.Second, time.Second, 0} {
			fs.fsync.set(fsync)
			s := openTest(t, fs)
			inline := putAsALoop(t, s)
			require.NoError(t, s.Close())
			require.Equal(t, fsync == 0, inline)
		}
	})
}

func TestForceNowAlsoWaitsForASlowDisk(t *testing.T) {
	onLaggingDisk(t, func(t *testing.T, s *Storage, fs *laggingFS) {
		t.Helper()
		fs.fsync.set(time.Second)
		for range 2 {
			s.Put(1, 1, []byte("x"))
			require.True(t, s.log().nextIsShort())
			now, err := s.ForceNow()
			require.NoError(t, err)
			require.True(t, now)
		}
	})
}

func TestAnAmendmentIsNotQuick(t *testing.T) {
	onLaggingDisk(t, func(t *testing.T, s *Storage, _ *laggingFS) {
		t.Helper()
		require.True(t, putAsALoop(t, s))
		s.Amend(1, 1, []byte("head"), nil)
		require.False(t, putAsALoop(t, s))
		require.True(t, putAsALoop(t, s))
	})
}

func TestOnlyTheFirstForceOfASegmentIsNotQuick(t *testing.T) {
	onLaggingDisk(t, func(t *testing.T, s *Storage, _ *laggingFS) {
		t.Helper()
		for s.forcer.log.active.number == 1 {
			require.True(t, putAsALoop(t, s))
		}
		require.False(t, putAsALoop(t, s))
		require.True(t, putAsALoop(t, s))
	})
}

// To free the truncated segments takes a new segment, and so further fsyncs.
func TestAQuickForceLeavesTruncatedSegmentsToTheGoroutine(t *testing.T) {
	onLaggingDisk(t, func(t *testing.T, s *Storage, fs *laggingFS) {
		t.Helper()
		const batches = 10
		for range batches {
			s.History.Append(make([]byte, 5<<10), false)
		}
		require.NoError(t, forceHistory(s.History))
		synctest.Wait()
		segments := s.Stats().Segments
		fs.fsync.set(quickFsync)
		s.History.Begin(batches + 1)
		begun := time.Now()
		require.True(t, putAsALoop(t, s))
		require.Equal(t, quickFsync, time.Since(begun))
		<-time.After(time.Second)
		require.Less(t, s.Stats().Segments, segments)
	})
}
