package storage

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
)

// reserving is a file system on which testOptions reserves segments, for forces of at least bulk bytes.
type reserving struct {
	vfs.FS
	bulk    int64
	refusal error
	enabled *atomic.Int64 // Counts the files that were opened for direct writes.
}

func newReserving(fs vfs.FS, bulk int64) *reserving {
	return &reserving{FS: fs, bulk: bulk, enabled: new(atomic.Int64)}
}

func (r *reserving) enable(vfs.File) error {
	r.enabled.Add(1)
	return r.refusal
}

// filling leaves a file system as it is: one in memory has only filled segments.
func filling(fs vfs.FS) vfs.FS { return fs }

// withReserved runs a test on file systems that reserve segments, and requires that they have.
func withReserved(t *testing.T, bulk int64, test func(on func(vfs.FS) vfs.FS)) {
	t.Helper()
	var enabled atomic.Int64
	test(func(fs vfs.FS) vfs.FS { return &reserving{FS: fs, bulk: bulk, enabled: &enabled} })
	require.Greater(t, enabled.Load(), int64(10))
}

func TestCrashAtEveryWriteOfReservedSegments(t *testing.T) {
	withReserved(t, 600, func(on func(vfs.FS) vfs.FS) { crashAtEveryWrite(t, 2, on) })
}

func TestFailedForceOfAReservedSegmentIsWrittenAgain(t *testing.T) {
	withReserved(t, 1, func(on func(vfs.FS) vfs.FS) { failedForceIsWrittenAgain(t, on) })
}

// wholePages is a file that refuses what direct I/O refuses.
type wholePages struct{ vfs.File }

func (f wholePages) WriteAt(p []byte, at int64) (int, error) {
	if len(p)%pageBytes != 0 || at%pageBytes != 0 {
		return 0, syscall.EINVAL
	}
	return f.File.WriteAt(p, at)
}

// After each write the file has all bytes so far, and zeros up to the end of the page.
func TestDirectFileWritesWholePages(t *testing.T) {
	fs, rng := vfs.NewMem(), rand.New(rand.NewPCG(1, 1))
	plain, err := fs.Create("file", category)
	require.NoError(t, err)
	f := &directFile{File: wholePages{plain}, buf: make([]byte, 3*pageBytes)}
	var want []byte
	for i := range 100 {
		rest := pageBytes - len(want)%pageBytes
		sizes := []int{1, rest, rest + 1, rest + 2*pageBytes, 1 + rng.IntN(200), 1 + rng.IntN(8*pageBytes)}
		p := patterned(sizes[rng.IntN(len(sizes))], byte(1+i))
		n, err := f.WriteAt(p, int64(len(want)))
		require.NoError(t, err)
		require.Len(t, p, n)
		want = append(want, p...)
		got := contentOf(t, fs, "file")
		require.Equal(t, want, got[:len(want)])
		require.Equal(t, make([]byte, -len(want)&(pageBytes-1)), got[len(want):])
	}
	_, err = f.WriteAt([]byte{1}, 1)
	require.ErrorContains(t, err, "a direct write at byte 1, expected one at byte")
}

// lengths is a file that notes the length of each write.
type lengths struct {
	vfs.File
	all *[]int
}

func (f lengths) WriteAt(p []byte, at int64) (int, error) {
	*f.all = append(*f.all, len(p))
	return f.File.WriteAt(p, at)
}

func TestOnlyShortWritesHaveZerosAhead(t *testing.T) {
	const size = 4 * aheadBytes
	for each, longer := range map[int]int{pageBytes: 4, bareBytes: 0} {
		fs, written := vfs.NewMem(), []int{}
		plain, err := fs.Create("file", category)
		require.NoError(t, err)
		f := &directFile{File: lengths{wholePages{plain}, &written}, buf: make([]byte, size), size: size}
		var want []byte
		for len(want) < size {
			p := patterned(each, byte(1+len(written)))
			_, err := f.WriteAt(p, int64(len(want)))
			require.NoError(t, err)
			if want = append(want, p...); written[len(written)-1] > each {
				ahead := contentOf(t, fs, "file")[len(want):]
				require.Equal(t, make([]byte, min(aheadBytes, size-len(want))), ahead)
			}
		}
		require.True(t, slices.Equal(want, contentOf(t, fs, "file")), "the file has its size, and all bytes")
		require.Len(t, slices.DeleteFunc(written, func(n int) bool { return n == each }), longer)
	}
}

// putAndForce makes so many forces, each of one record that stays live.
func putAndForce(t *testing.T, s *Storage, forces, size int) {
	t.Helper()
	for range forces {
		s.Put(1, uint64(s.Stats().Records), patterned(size, 'a'))
		forced(t, s)
	}
}

// whileIdle looks at the log while nothing writes it.
func whileIdle(s *Storage, look func(*forcedLog)) {
	f := s.forcer
	f.mu.Lock()
	defer f.mu.Unlock()
	for f.writing {
		f.drained.Wait()
	}
	look(f.log)
}

// isDirect reports whether the active segment is written directly.
func isDirect(s *Storage) (direct bool) {
	whileIdle(s, func(l *forcedLog) { _, direct = l.file.(*directFile) })
	return direct
}

func TestTheLoadDecidesHowSegmentsAreMade(t *testing.T) {
	s := reopened(t, newReserving(vfs.NewMem(), 1000))
	require.False(t, isDirect(s), "the first segment")
	for _, size := range []int{200, 1200, 200, 1200} {
		putAndForce(t, s, 3*(8<<10)/size, size)
		require.Equal(t, size > 1000, isDirect(s), "forces of %d bytes", size)
	}
}

// Both kinds of segment have the same bytes and length. So they have one format, and a start finds the same
// damage in them. Segments are filled where they cannot be reserved.
func TestReservedSegmentsEqualFilledOnes(t *testing.T) {
	segments := func(refusal error) map[string]string {
		mem := vfs.NewMem()
		fs := newReserving(mem, 1)
		fs.refusal = refusal
		s := openTest(t, fs)
		putAndForce(t, s, 30, 2300) // No segment has so little room left that it may be closed early.
		require.Equal(t, refusal == nil, isDirect(s))
		require.NoError(t, s.Close())
		all := map[string]string{}
		for _, path := range filesOf(t, mem, testDir+"/"+logName) {
			all[path] = string(contentOf(t, mem, path))
		}
		delete(all, testDir+"/"+logName+"/owner") // It has a random name.
		return all
	}
	reserved := segments(nil)
	require.GreaterOrEqual(t, len(reserved), 10)
	require.Equal(t, segments(errors.ErrUnsupported), reserved)
}

// A full disk shows when a segment is reserved, not while it is written. Nothing of the file stays, and
// the log has all that was forced.
func TestNoRoomToReserve(t *testing.T) {
	mem := vfs.NewCrashableMem()
	s := openTest(t, newReserving(errorfs.Wrap(mem, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpFilePreallocate && strings.Contains(op.Path, fileName(3, segmentSuffix)) {
			return syscall.ENOSPC
		}
		return nil
	})), 1))
	var durable []string
	for key := uint64(0); ; key++ {
		record := patterned(1000, 'a')
		s.Put(1, key, record)
		if err := forceErr(s); err != nil {
			require.ErrorIs(t, err, syscall.ENOSPC)
			require.ErrorContains(t, err, "the log needs a file of 8192 bytes")
			break
		}
		durable = append(durable, fmt.Sprintf("1/%d=%s", key, record))
	}
	require.NoError(t, s.Close())
	require.EqualValues(t, 2*8192, logBytes(t, mem))
	require.Equal(t, durable, contents(reopened(t, mem.CrashClone(vfs.CrashCloneCfg{})), 1))
}

// A direct write waits for the disk, where the fsync of a filled segment would. So a slow disk shows in the
// durations of the fsyncs with both kinds of segment.
func TestDirectWritesCountAsPartOfTheirFsync(t *testing.T) {
	var slow atomic.Pointer[fsyncTimer]
	anHourEach := errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpFileWriteAt && strings.HasSuffix(op.Path, segmentSuffix) {
			if timer := slow.Load(); timer != nil {
				timer.origin = timer.origin.Add(-time.Hour)
			}
		}
		return nil
	})
	s := reopened(t, newReserving(errorfs.Wrap(vfs.NewMem(), anHourEach), 1))
	putAndForce(t, s, 4, 2300)
	require.True(t, isDirect(s))
	slow.Store(&s.forcer.log.fsyncs)
	putAndForce(t, s, 2, 100)
	require.Equal(t, 2*time.Hour, s.Fsyncs().Sum.Truncate(time.Hour))
}
