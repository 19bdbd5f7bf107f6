package storage

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
)

// openSlow opens a storage whose writes each take a second, once it is open.
func openSlow(t *testing.T) *Storage {
	t.Helper()
	var slow atomic.Bool
	fs := errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
		if slow.Load() && (op.Kind == errorfs.OpFileWrite || op.Kind == errorfs.OpFileWriteAt) {
			<-time.After(time.Second)
		}
		return nil
	}))
	s, err := Open(testDir, testIdentity, Options{FS: fs})
	require.NoError(t, err)
	slow.Store(true)
	t.Cleanup(func() {
		slow.Store(false)
		require.NoError(t, s.Close())
	})
	return s
}

// The record does not fit into the first segment. So the force also waits for the filling of a file.
func TestABusyDiskDoesNotStandStill(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openSlow(t)
		s.Put(1, 1, []byte("short"))
		s.Put(1, 2, make([]byte, 1<<20))
		done := make(chan error, 1)
		s.Force(func(err error) { done <- err })
		for len(done) == 0 {
			require.LessOrEqual(t, s.Standstill(), 2*time.Second)
			<-time.After(time.Second)
		}
		require.NoError(t, <-done)
		<-time.After(time.Hour)
		require.Greater(t, s.Standstill(), time.Hour/2)
	})
}

// The caller is an event loop, which must send heartbeats meanwhile.
func TestATruncationDoesNotWaitForPuts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openSlow(t)
		s.History.Append([]byte("batch"), false)
		value := make([]byte, 1<<20)
		for s.Backlog() <= maxUnwritten {
			s.Put(1, 1, value)
		}
		s.History.Truncate(2)
		require.Greater(t, s.Backlog(), maxUnwritten)
	})
}

func TestZerosInTheBackgroundAreNoProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openSlow(t)
		s.Put(1, 1, make([]byte, 600<<10)) // More than half of the segment, so the next file is filled.
		forced(t, s)
		<-time.After(5 * time.Second)
		synctest.Wait()
		require.False(t, s.forcer.log.spares.isPrepared())
		require.Equal(t, 5*time.Second, s.Standstill())
	})
}

func TestAForceIntoANewSegmentIsNotShort(t *testing.T) {
	s := openTest(t, vfs.NewMem())
	half := make([]byte, s.forcer.log.size/2)
	s.Put(1, 1, half)
	require.True(t, s.log().nextIsShort())
	s.Put(1, 2, half)
	require.False(t, s.log().nextIsShort())
	require.NoError(t, s.Close())
}
