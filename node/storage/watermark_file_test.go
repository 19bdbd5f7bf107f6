package storage

import (
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
)

// toldNewest is what the file of the newest segment says.
func toldNewest(t *testing.T, fs vfs.FS) uint32 {
	t.Helper()
	n, err := openWatermarkFile(fs, testDir+"/"+newestName)
	require.NoError(t, err)
	require.NoError(t, n.Close())
	return n.watermark.number
}

// become has the file of the newest segment say a number, durably.
func become(t testing.TB, n *watermarkFile, number uint32) {
	t.Helper()
	n.writeAsync(watermark{number: number, end: 100}, func(err error) { t.Error(err) })
	n.pending.Wait()
}

func madeNewest(t testing.TB, fs vfs.FS) *watermarkFile {
	t.Helper()
	n, err := openWatermarkFile(fs, newestName)
	require.NoError(t, err)
	require.NoError(t, n.create())
	return n
}

// A crash in the middle of a write leaves the number before it. So does damage to one slot.
func TestNewestSurvivesWhatIsTorn(t *testing.T) {
	fs := vfs.NewMem()
	n := madeNewest(t, fs)
	defer func() { require.NoError(t, n.Close()) }()
	for number := uint32(1); number <= 5; number++ {
		become(t, n, number)
		whole := make([]byte, watermarkFileBytes)
		_, err := n.file.ReadAt(whole, 0)
		require.NoError(t, err)
		told, readable := lastSlot(whole)
		require.True(t, readable)
		require.Equal(t, watermark{number: number, end: 100}, told.watermark)
		place := told.index
		for bit := range slotBytes * 8 {
			whole[place*slotDistance+bit/8] ^= 1 << (bit % 8)
			told, readable := lastSlot(whole)
			require.True(t, readable)
			if bit < numberBytes*8 {
				require.Equal(t, number-1, told.watermark.number)
			} else { // An older build writes the number alone.
				require.Equal(t, watermark{number: number}, told.watermark)
			}
			whole[(1-place)*slotDistance] ^= 1
			_, readable = lastSlot(whole)
			require.Equal(t, bit >= numberBytes*8, readable)
			whole[(1-place)*slotDistance] ^= 1
			whole[place*slotDistance+bit/8] ^= 1 << (bit % 8)
		}
	}
}

func TestNewestSurvivesCrashes(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 1))
	fs := vfs.NewCrashableMem()
	n := madeNewest(t, fs)
	require.NoError(t, durable.SyncDir(fs, ""))
	for number := uint32(1); number <= 50; number++ {
		become(t, n, number)
		after := crash(fs, rng)
		again, err := openWatermarkFile(after, newestName)
		require.NoError(t, err)
		require.Equal(t, number, again.watermark.number)
		become(t, again, number+7)
		require.NoError(t, again.Close())
		again, err = openWatermarkFile(after, newestName)
		require.NoError(t, err)
		require.Equal(t, number+7, again.watermark.number)
		require.NoError(t, again.Close())
	}
	require.NoError(t, n.Close())
}

func TestNewestThatIsUnreadable(t *testing.T) {
	fs := vfs.NewMem()
	require.NoError(t, openTest(t, fs).Close())
	path := testDir + "/" + newestName
	for content, what := range map[string]string{
		"":                                      "it has 0 bytes, expected 8192",
		"\x01\x00":                              "it has 2 bytes, expected 8192",
		strings.Repeat("x", watermarkFileBytes): "neither of its two slots is readable",
	} {
		f, err := fs.Create(path, category)
		require.NoError(t, err)
		_, err = io.WriteString(f, content)
		require.NoError(t, err)
		require.NoError(t, f.Close())
		_, err = Open(testDir, testIdentity, testOptions(fs))
		require.ErrorContains(t, err, path+" is corrupt at offset 0: "+what)
	}
}

// Older builds leave a directory without the file. Open makes it, and takes the newest segment from
// identity.json. That still has what an older build reads.
func TestNewestOfAnEarlierBuild(t *testing.T) {
	fs := vfs.NewMem()
	s := openTest(t, fs)
	s.Put(1, 1, []byte("kept"))
	forced(t, s)
	newest := s.forcer.log.active.number
	require.NoError(t, s.Close())
	f, err := readIdentity(fs, testDir+"/"+identityName)
	require.NoError(t, err)
	require.Equal(t, newest, f.Segment)
	require.NoError(t, fs.Remove(testDir+"/"+newestName))

	s = openTest(t, fs)
	require.Equal(t, []string{"1/1=kept"}, contents(s, 1))
	require.NoError(t, s.Close())
	require.Equal(t, newest, toldNewest(t, fs))

	require.NoError(t, fs.Remove(testDir+"/"+newestName))
	require.NoError(t, fs.Remove(testDir+"/"+logName+"/"+fileName(newest, segmentSuffix)))
	_, err = Open(testDir, testIdentity, testOptions(fs))
	require.ErrorContains(t, err, "the segment is missing or has no readable header, "+
		"but by the files newest and identity.json it was durable")
	_, err = fs.Stat(testDir + "/" + newestName)
	require.ErrorIs(t, err, os.ErrNotExist, "something was changed")
}

// halfFS writes only half of what is written to the file newest, and fails, while it is armed.
type halfFS struct {
	vfs.FS
	armed *atomic.Bool
}

func (h halfFS) OpenReadWrite(
	name string, c vfs.DiskWriteCategory, opts ...vfs.OpenOption,
) (vfs.File, error) {
	f, err := h.FS.OpenReadWrite(name, c, opts...)
	if err == nil && strings.HasSuffix(name, newestName) {
		return halfFile{f, h.armed}, nil
	}
	return f, err
}

type halfFile struct {
	vfs.File
	armed *atomic.Bool
}

func (h halfFile) WriteAt(p []byte, at int64) (int, error) {
	if !h.armed.Load() {
		return h.File.WriteAt(p, at)
	}
	n, err := h.File.WriteAt(p[:len(p)/2], at)
	return n, errors.Join(err, errorfs.ErrInjected)
}

// A failed write of the file newest ends the force that begins a segment. However many fail, one slot stays.
func TestNewestSurvivesWritesThatFail(t *testing.T) {
	fs, armed := vfs.NewMem(), &atomic.Bool{}
	s, err := Open(testDir, testIdentity, testOptions(halfFS{fs, armed}))
	require.NoError(t, err)
	for i := range uint64(40) { // Both places are in use.
		s.Put(1, i, patterned(500, byte(i)))
		forced(t, s)
	}
	s.watermarks.pending.Wait()
	armed.Store(true)
	for i := range uint64(100) {
		s.Put(1, i, patterned(500, byte(i)))
	}
	require.ErrorIs(t, forceErr(s), errorfs.ErrInjected)
	for range 2 {
		require.ErrorIs(t, s.watermarks.writeNow(s.forcer.log.watermark()), errorfs.ErrInjected)
	}
	require.NoError(t, s.Close())
	s = openTest(t, fs)
	require.Len(t, contents(s, 1), 40)
	require.NoError(t, s.Close())
}

func FuzzNewest(f *testing.F) {
	fs := vfs.NewMem()
	n := madeNewest(f, fs)
	for range 3 {
		b := make([]byte, watermarkFileBytes)
		_, err := n.file.ReadAt(b, 0)
		require.NoError(f, err)
		f.Add(b[:slotBytes], b[slotDistance:][:slotBytes])
		become(f, n, n.watermark.number+1)
	}
	require.NoError(f, n.Close())
	f.Fuzz(func(t *testing.T, first, second []byte) {
		b := make([]byte, watermarkFileBytes)
		copy(b, first[:min(len(first), slotDistance)])
		copy(b[slotDistance:], second[:min(len(second), slotDistance)])
		last, readable := lastSlot(b)
		require.True(t, readable || last == slot{})
		if last.watermark.number > 0 {
			require.Equal(t, last.watermark.number, binary.LittleEndian.Uint32(b[last.index*slotDistance:]))
		}
	})
}
