package storage

import (
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/owner"
	"paxon/register"
)

// logBytes returns how much room the files of the log take.
func logBytes(t *testing.T, fs vfs.FS) (bytes int64) {
	t.Helper()
	names, err := fs.List(testDir + "/" + logName)
	require.NoError(t, err)
	for _, name := range names {
		info, err := fs.Stat(testDir + "/" + logName + "/" + name)
		require.NoError(t, err)
		if name != owner.FileName {
			bytes += info.Size()
		}
	}
	return bytes
}

// A restart takes no room on the disk, although the history stays. The process was closed or killed, or
// the machine has crashed.
func TestRestartsTakeNoRoom(t *testing.T) {
	for _, how := range []string{"closed", "killed", "crashed"} {
		t.Run(how, func(t *testing.T) {
			rng := rand.New(rand.NewPCG(1, 1))
			fs := vfs.NewCrashableMem()
			l, written := uint64(1), int64(0)
			for range 60 {
				s := openTest(t, fs)
				_, next := s.History.Bounds()
				require.EqualValues(t, l, next)
				for range 3 {
					batch := patterned(50, byte(l))
					s.PutValue(BatchSpace, l, nil, batch, nil)
					s.History.Append(batch, true)
					l++
				}
				require.NoError(t, forceHistory(s.History)) // A checkpoint.
				s.Put(1, 0, []byte{byte(l)})
				s.Forget(BatchSpace, l)
				forced(t, s)
				written = s.Stats().Bytes
				after := fs
				switch how {
				case "killed":
					after = copyOf(fs)
				case "crashed":
					after = crash(fs, rng)
				}
				require.NoError(t, s.Close())
				fs = after
			}
			size := testOptions(fs).SegmentBytes
			require.Less(t, written, 4*size)
			require.LessOrEqual(t, logBytes(t, fs), written+3*size, "the newest, the next, and a spare one")
		})
	}
}

// Older builds began a segment at each start. Open frees the room that nearly empty ones take.
func TestNearlyEmptySegmentsAreTrimmed(t *testing.T) {
	fs, next := vfs.NewCrashableMem(), uint64(1)
	const size = 16 * blockBytes
	open := func() *Storage {
		opts := testOptions(fs)
		opts.SegmentBytes = size
		s, err := Open(testDir, testIdentity, opts)
		require.NoError(t, err)
		return s
	}
	const starts = 20
	for range starts {
		s := open()
		s.History.Append(batchOf(next), false)
		next++
		require.NoError(t, forceHistory(s.History))
		s.forcer.close()
		require.NoError(t, s.forcer.log.roll(0))
		require.NoError(t, s.Close())
	}
	s := open()
	require.Less(t, logBytes(t, fs), int64(starts*blockBytes+4*size))
	newDelivering(1).check(t, s, next, 1, next)
	require.NoError(t, s.Close())
	fs = fs.CrashClone(vfs.CrashCloneCfg{})
	s = open()
	newDelivering(1).check(t, s, next, 1, next)
	require.NoError(t, s.Close())
}

// noRoom is a disk that has no room for another segment while it is full.
type noRoom struct{ full atomic.Bool }

func (*noRoom) String() string { return "no room for a segment" }

func (n *noRoom) MaybeError(op errorfs.Op) error {
	if n.full.Load() && op.Kind == errorfs.OpFileWrite && strings.Contains(op.Path, logName+"/") {
		return syscall.ENOSPC
	}
	return nil
}

// On a full disk, a process that has started before can start, and can write what fits into the active
// segment. An error says how much room is needed, and a file that could not be made takes none.
func TestStartOnAFullDisk(t *testing.T) {
	fs, disk := vfs.NewMem(), &noRoom{}
	opts := testOptions(errorfs.Wrap(fs, disk))
	opts.Prepared = 2
	disk.full.Store(true)
	_, err := Open(testDir, testIdentity, opts)
	require.ErrorIs(t, err, syscall.ENOSPC)
	require.ErrorContains(t, err, "the log needs a file of 8192 bytes")
	disk.full.Store(false)
	s, err := Open(testDir, testIdentity, testOptions(fs))
	require.NoError(t, err)
	s.History.Append(register.Value("batch"), false)
	require.NoError(t, forceHistory(s.History))
	require.NoError(t, s.Close())
	disk.full.Store(true)
	for range 10 {
		s, err = Open(testDir, testIdentity, opts)
		require.NoError(t, err)
		s.Put(1, 1, patterned(100, 1))
		forced(t, s)
		require.NoError(t, s.Close())
	}
	s, err = Open(testDir, testIdentity, opts)
	require.NoError(t, err)
	for err == nil {
		s.Put(1, 1, patterned(1000, 1))
		err = forceErr(s)
	}
	require.ErrorIs(t, err, syscall.ENOSPC)
	require.ErrorContains(t, err, "the log needs a file of 8192 bytes")
	require.NoError(t, s.Close())
	require.EqualValues(t, opts.SegmentBytes, logBytes(t, fs))
	disk.full.Store(false)
	s, err = Open(testDir, testIdentity, opts)
	require.NoError(t, err)
	s.Put(1, 1, patterned(1000, 1))
	forced(t, s)
	require.NoError(t, s.Close())
}
