package storage

import (
	"fmt"
	"math"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/smalldisk"
	"paxon/register"
)

const (
	smallSegment = 64 << 10
	smallDisk    = 16 * smallSegment
)

func openSmall(t *testing.T, fs vfs.FS, retention int64) *Storage {
	t.Helper()
	opts := testOptions(fs)
	opts.SegmentBytes, opts.Retention = smallSegment, retention
	s, err := Open(testDir, testIdentity, opts)
	require.NoError(t, err)
	return s
}

// appendUpTo appends and forces batches of 4,000 bytes. It returns how many are durable, and the failure.
func appendUpTo(s *Storage, most int) (int, error) {
	for i := range most {
		_, next := s.History.Bounds()
		s.History.Append(patterned(4000, byte(next)), false)
		if err := forceHistory(s.History); err != nil {
			return i, err
		}
	}
	return most, nil
}

// appendAll is appendUpTo in a bubble, where the flushes of the index keep up.
func appendAll(t *testing.T, s *Storage, count int) {
	t.Helper()
	for range count {
		_, err := appendUpTo(s, 1)
		require.NoError(t, err)
		synctest.Wait()
	}
}

// requireBatches requires the batches of appendUpTo, from first or earlier to next or later.
func requireBatches(t *testing.T, s *Storage, first, next register.Instance) {
	t.Helper()
	l := first
	require.NoError(t, s.History.Stored(first, func(_ register.Instance, b register.Value) bool {
		require.Equal(t, string(patterned(4000, byte(l))), string(b))
		l++
		return true
	}))
	require.GreaterOrEqual(t, l, next)
}

// roomAtRefusal returns the bytes that were free when the log refused to grow, and its reserve among them.
func roomAtRefusal(t *testing.T, refusal error) (free, reserved int64) {
	t.Helper()
	_, room, _ := strings.Cut(refusal.Error(), " bytes, ")
	_, err := fmt.Sscanf(room, "%d are free, and it keeps %d in reserve", &free, &reserved)
	require.NoError(t, err, refusal)
	return free, reserved
}

func TestATruncationFreesItsFilesWithoutAWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fs := vfs.NewCrashableMem()
		s := openSmall(t, fs, 0)
		appendAll(t, s, 300)
		require.Greater(t, logBytes(t, fs), int64(18*smallSegment))
		s.History.Truncate(299)
		synctest.Wait()
		require.LessOrEqual(t, logBytes(t, fs), int64(5*smallSegment), "two closed, one active, two spare")
		crashed := fs.CrashClone(vfs.CrashCloneCfg{})
		require.NoError(t, s.Close())
		s = openSmall(t, crashed, 0)
		requireBatches(t, s, 299, 301)
		require.NoError(t, s.Close())
	})
}

// On a large disk, a history that is truncated as it grows has as few segments as one that stays.
func TestASteadyTruncationBeginsNoSegment(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		segments := func(keep register.Instance) uint32 {
			s := openSmall(t, vfs.NewMem(), 0)
			for l := range register.Instance(300) {
				appendAll(t, s, 1)
				s.History.Truncate(l - min(l, keep))
			}
			require.NoError(t, s.Close())
			return s.forcer.log.active.number
		}
		untruncated := segments(math.MaxInt64)
		for _, keep := range []register.Instance{2, 20, 100} {
			require.Equal(t, untruncated, segments(keep), "%d batches are kept", keep)
		}
	})
}

// A supervisor restarts a process whose clients go on. That leaves room for the operator's start, which
// comes with another retention, or without full.json.
func TestRestartsDoNotUseUpTheReserve(t *testing.T) {
	for _, retention := range []int64{0, 1} {
		synctest.Test(t, func(t *testing.T) {
			disk, total := smalldisk.New(vfs.NewMem(), "/", smallDisk), 0
			for start := range 12 {
				s := openSmall(t, disk, 0)
				n, err := appendUpTo(s, 1000)
				require.ErrorIs(t, err, syscall.ENOSPC)
				require.ErrorContains(t, err, "remove full.json")
				require.Regexp(t, "why snapshots fail.*delete nothing.*delete keys", err.Error())
				require.Len(t, s.Short(), 1)
				free, reserved := roomAtRefusal(t, err)
				require.Less(t, free-reserved, int64(smallSegment/4), "the log has used its room")
				synctest.Wait() // The index may still compact, and free more than the log has lacked.
				space, err := s.Space()
				require.NoError(t, err)
				require.EqualValues(t, max(disk.Free()-reserved, 0), space.Free, "the reserve is not free")
				require.NoError(t, s.Close())
				require.True(t, n > 0 || start > 1, "the first restart has room")
				total += n
			}
			require.Greater(t, total*4000, smallDisk*3/4)
			require.Greater(t, disk.Free(), int64(smallSegment/2))
			if retention == 0 {
				require.NoError(t, disk.Remove(testDir+"/"+fullName))
			}
			s := openSmall(t, disk, retention)
			requireBatches(t, s, 1, register.Instance(total+1))
			for range 400 {
				appendAll(t, s, 1)
				_, next := s.History.Bounds()
				s.History.Truncate(next - 20)
			}
			require.NoError(t, s.Close())
			released, err := exists(disk, testDir, fullName)
			require.NoError(t, err)
			require.False(t, released, "the reserve is whole again")
		})
	}
}

// Live records fill the disk. They are deleted in a random order, so no segment becomes free by itself. A
// deletion writes the record once more, as a promise of CASPaxos does.
func TestRecordsCanBeDeletedOnAFullDisk(t *testing.T) {
	for _, size := range []int{100, 3000} {
		disk, count := smalldisk.New(vfs.NewMem(), "/", smallDisk), 0
		s := openSmall(t, disk, 0)
		for ; s.Err() == nil; count++ {
			if s.Put(1, uint64(count), patterned(size, byte(count))); count%(6000/size) == 0 {
				_ = forceErr(s) // Err has it.
			}
		}
		require.ErrorIs(t, s.Err(), syscall.ENOSPC)
		require.NoError(t, s.Close())
		s = openSmall(t, disk, 0)
		before := contents(s, 1)
		require.Greater(t, len(before)*size, smallDisk/2)
		for i, key := range rand.New(rand.NewPCG(1, 1)).Perm(len(before)) {
			if key%10 > 0 {
				s.Put(1, uint64(key), patterned(size, byte(key)))
				s.Put(1, uint64(key), nil)
				before[key] = fmt.Sprintf("1/%d=", key)
			}
			if i%(6000/size) == 0 {
				forced(t, s)
			}
		}
		s.Put(2, 1, patterned(smallSegment/2, 1))
		for key := range uint64(smallDisk / 3 / 1000) {
			s.Put(2, 2+key, patterned(1000, 1))
		}
		forced(t, s)
		require.NoError(t, s.Close())
		s = openSmall(t, disk, 0)
		require.Equal(t, before, contents(s, 1))
		require.NoError(t, s.Close())
	}
}

// Another program has taken the last byte. The start gets its room from the ends of the log's files.
func TestStartWithoutAFreeByte(t *testing.T) {
	dir := filepath.Join(t.TempDir(), testDir)
	opts := Options{SegmentBytes: 8 * smallSegment}
	s, err := Open(dir, testIdentity, opts)
	require.NoError(t, err)
	_, err = appendUpTo(s, 10)
	require.NoError(t, err)
	require.NoError(t, s.Close())
	opts.FS = smalldisk.New(vfs.Default, dir, smalldisk.Used(vfs.Default, dir))
	for next := register.Instance(11); next < 14; next++ {
		s, err = Open(dir, testIdentity, opts)
		require.NoError(t, err)
		requireBatches(t, s, 1, next)
		_, err = appendUpTo(s, 1)
		require.NoError(t, err)
		require.NoError(t, s.Close())
	}
}

// Files in memory cannot be cut, so this start has nothing to free.
func TestAStartWithoutAnyRoomSaysWhatToDo(t *testing.T) {
	fs := vfs.NewMem()
	s := openSmall(t, fs, 0)
	_, err := appendUpTo(s, 3)
	require.NoError(t, err)
	require.NoError(t, s.Close())
	disk := smalldisk.New(fs, "/", smalldisk.Used(fs, "/"))
	_, err = Open(testDir, testIdentity, testOptions(disk))
	require.ErrorIs(t, err, syscall.ENOSPC)
	require.ErrorContains(t, err, "free 2 MiB outside the directory")
	disk.Resize(smallDisk)
	s = openSmall(t, disk, 0)
	requireBatches(t, s, 1, 4)
	require.NoError(t, s.Close())
}

// The next image takes the reserve for a while, also after it has got its name. That must not stop the log.
func TestASecondImageCountsAsFree(t *testing.T) {
	for _, second := range []string{"2" + tempSuffix, "2.image"} {
		disk := smalldisk.New(vfs.NewMem(), "/", smallDisk)
		s := openSmall(t, disk, 0)
		folder, size := testDir+"/"+machineName+"/", (disk.Free()-smallSegment*3/2)/2
		require.NoError(t, disk.MkdirAll(folder, 0o700))
		require.NoError(t, Fill(disk, folder+"1.image", size))
		require.NoError(t, Fill(disk, folder+second, size))
		_, err := appendUpTo(s, 22)
		require.NoError(t, err)
		require.NoError(t, s.Close())
	}
}

func TestSegmentsFitTheDisk(t *testing.T) {
	for size, expected := range map[int64]int64{4 << 20: 1 << 20, 240 << 20: 15 << 20, 1 << 40: 64 << 20} {
		opts := Options{FS: smalldisk.New(vfs.NewMem(), "/", size)}
		require.Equal(t, expected, opts.forDisk("/").SegmentBytes)
	}
}
