package storage

import (
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

func TestEachPieceOfALongForceIsProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProgress()
		var begun, awaited []int64
		pieces := []int64{pageBytes, pageBytes + flushBytes, pageBytes + 2*flushBytes}
		require.NoError(t, inPieces(pageBytes+1, 3*flushBytes, p, func(at int64, flags int) error {
			require.Zero(t, p.standstill())
			<-time.After(time.Second)
			if flags == unix.SYNC_FILE_RANGE_WRITE {
				begun = append(begun, at)
				return nil
			}
			require.Equal(t, pieces, begun, "the disk has all pieces before the first wait")
			awaited = append(awaited, at)
			return nil
		}))
		require.Equal(t, pieces, awaited)
	})
}

func TestOnlyAMissingSystemCallIsNoWriteError(t *testing.T) {
	const begin, await = unix.SYNC_FILE_RANGE_WRITE, unix.SYNC_FILE_RANGE_WAIT_BEFORE
	for _, c := range []struct {
		flags          int
		came, expected error
	}{
		{begin, unix.EIO, unix.EIO},
		{await, unix.EIO, unix.EIO},
		{await, unix.ENOSPC, unix.ENOSPC},
		{await, unix.EPERM, unix.EPERM},
		{await, unix.EOPNOTSUPP, unix.EOPNOTSUPP},
		{await, unix.ENOSYS, nil},
		{begin, unix.ENOSYS, nil},
		{begin, unix.EPERM, nil},
	} {
		err := inPieces(0, 3*flushBytes, newProgress(), func(at int64, flags int) error {
			if at == flushBytes && flags == c.flags {
				return c.came
			}
			return nil
		})
		require.ErrorIs(t, err, c.expected, "%+v", c)
	}
}

// withBadDescriptor is a file on which sync_file_range fails, while writes and fsyncs succeed.
type withBadDescriptor struct{ vfs.File }

func (withBadDescriptor) Fd() uintptr { return 1 << 30 }

func TestAnErrorOfAPieceStopsTheStorage(t *testing.T) {
	s, err := Open(filepath.Join(t.TempDir(), testDir), testIdentity, Options{})
	require.NoError(t, err)
	s.forcer.log.file = withBadDescriptor{s.forcer.log.file}
	s.Put(1, 1, []byte("short"))
	forced(t, s)
	s.Put(1, 1, make([]byte, longForce))
	require.ErrorIs(t, forceErr(s), unix.EBADF)
	require.ErrorIs(t, s.Err(), unix.EBADF)
	require.NoError(t, s.Close())
}
