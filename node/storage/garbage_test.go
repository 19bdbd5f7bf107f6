package storage

import (
	"archive/zip"
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
)

// reusing returns options under which the log soon reuses files, and pads them from forces of a page on.
func reusing(fs vfs.FS) Options {
	opts := testOptions(fs)
	opts.SegmentBytes, opts.paddedBytes = 4*blockBytes, pageBytes+1
	return opts
}

func openReusing(t *testing.T, fs vfs.FS) *Storage {
	t.Helper()
	s, err := Open(testDir, testIdentity, reusing(fs))
	require.NoError(t, err)
	return s
}

func segmentPath(number uint32) string {
	return testDir + "/" + logName + "/" + fileName(number, segmentSuffix)
}

func garble(page []byte, rng *rand.Rand) {
	for i := range page {
		page[i] = byte(rng.Uint32())
	}
}

// interrupted is a force during which the power fails.
type interrupted struct {
	clone         // It has what was durable before.
	path   string // Of the segment.
	after  []byte // What the force would make of its file.
	synced int64
	kind   string // Of the segment: new, wiped or padded.
}

// leave returns the files after the power cut. It calls harm with the old and the new content of each page
// that the force writes. The disk keeps what harm leaves in the old one.
func (c interrupted) leave(t *testing.T, harm func(old, written []byte)) *vfs.MemFS {
	t.Helper()
	fs := copyOf(c.fs)
	change(t, fs, c.path, func(b []byte) {
		for at := 0; at < len(b); at += pageBytes {
			if old, written := b[at:][:pageBytes], c.after[at:][:pageBytes]; !bytes.Equal(old, written) {
				harm(old, written)
			}
		}
	})
	return copyOf(fs)
}

// interruptions runs a workload on fs with small and large forces in turns, and returns a tenth of them.
// Some records have whole sectors of zeros.
func interruptions(t *testing.T, w *workload, fs *vfs.MemFS) (all []interrupted) {
	t.Helper()
	var s *Storage
	rng := rand.New(rand.NewPCG(w.rng.Uint64(), 0))
	spare := map[uint32]bool{} // Whether a used file was there for a segment.
	s = openReusing(t, errorfs.Wrap(fs, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind != errorfs.OpFileSyncData || !strings.HasSuffix(op.Path, segmentSuffix) || s == nil {
			return nil
		}
		l := s.forcer.log
		if l.spares.preparing == nil {
			spare[l.active.number+1] = len(l.spares.names) > 0 || len(l.unneeded) > 0
		}
		kind := "new"
		if l.padded {
			kind = "padded"
		} else if spare[l.active.number] {
			kind = "wiped"
		}
		if rng.IntN(10) == 0 {
			before := clone{fs.CrashClone(vfs.CrashCloneCfg{}), w.durable.Load(), w.put.Load()}
			after := contentOf(t, fs, op.Path)
			all = append(all, interrupted{before, op.Path, after, l.w.synced, kind})
		}
		return nil
	})))
	for _, phase := range []struct{ forces, most int }{{40, 40 << 10}, {250, 2 << 10}, {40, 40 << 10}} {
		for range phase.forces + w.rng.IntN(10) {
			w.step(s)
			filler := patterned(w.rng.IntN(phase.most), 'a')
			if w.rng.IntN(3) == 0 {
				clear(filler)
			}
			s.Put(3, 0, filler)
			w.force(s)
			settle(s)
		}
	}
	last := s
	s = nil
	require.NoError(t, last.Close())
	return all
}

// opens reports whether the files open. They must then have all that was durable.
func (w *workload) opens(t *testing.T, fs vfs.FS, c interrupted) bool {
	t.Helper()
	s, err := Open(testDir, testIdentity, reusing(fs))
	if corrupt, ok := errors.AsType[*CorruptError](err); ok {
		require.Equal(t, c.path, corrupt.File)
		return false
	}
	require.NoError(t, err)
	other := &workload{states: slices.Clone(w.states), floor: w.floor}
	other.check(t, s, c.durable, c.put)
	require.NoError(t, s.Close())
	return true
}

// A power cut tears, garbles or zeroes the pages of a force, in new files and in both kinds of used ones. The
// next round goes on from a torn force.
func TestTornWritesOpenAndGarbageLosesNothing(t *testing.T) { tornAndGarbled(t, 1) }

func tornAndGarbled(t *testing.T, seeds uint64) {
	t.Helper()
	seen, refused := map[string]int{}, map[string]int{}
	for seed := range seeds {
		w, fs, rng := newWorkload(seed), vfs.NewCrashableMem(), rand.New(rand.NewPCG(seed, 2))
		tear := func(old, written []byte) {
			for at := 0; at < pageBytes; at += sectorBytes {
				if rng.IntN(4) > 0 {
					copy(old[at:], written[at:][:sectorBytes])
				}
			}
		}
		orTear := func(harm func(page []byte)) func(old, written []byte) {
			return func(old, written []byte) {
				tear(old, written)
				if rng.IntN(2) == 0 {
					harm(old)
				}
			}
		}
		for range 4 {
			all := interruptions(t, w, fs)
			for _, c := range all {
				seen[c.kind]++
				require.True(t, w.opens(t, c.leave(t, tear), c), "a torn write in a %s file", c.kind)
				if !w.opens(t, c.leave(t, orTear(func(page []byte) { garble(page, rng) })), c) {
					refused[c.kind]++
				}
				if c.synced%pageBytes != 0 {
					c.durable = 0 // Zeros in that page pass for its old content, but must leave a prefix.
				}
				w.opens(t, c.leave(t, orTear(func(page []byte) { clear(page) })), c)
			}
			c := all[rng.IntN(len(all))]
			fs = c.leave(t, tear)
			s := openReusing(t, copyOf(fs))
			w.durable.Store(min(c.durable, w.check(t, s, c.durable, c.put)))
			require.NoError(t, s.Close())
		}
	}
	for _, kind := range []string{"new", "wiped", "padded"} {
		require.Greater(t, seen[kind], 3, kind)
	}
	require.Positive(t, refused["wiped"])
	require.Zero(t, refused["padded"], "a force writes no durable page there")
}

// The page in which the log ends is garbled after its force. Open refuses that, and OpenStopped gives all
// records that end before the page. Zeros within a record do not hide the garbage.
func TestAGarbledLastPageIsDamage(t *testing.T) {
	for name, record := range map[string][]byte{
		"small": patterned(900, 'a'), "zeros": make([]byte, 2500), "large": patterned(9000, 'a'),
	} {
		t.Run(name, func(t *testing.T) {
			fs, rng := vfs.NewCrashableMem(), rand.New(rand.NewPCG(1, 1))
			s := openReusing(t, fs)
			defer func() { require.NoError(t, s.Close()) }()
			l := s.forcer.log
			overwrite(t, s, len(record), 5)
			require.Equal(t, name == "large", l.padded)
			var ends []int64
			for key := range uint64(8) {
				s.Put(1, key, record)
				forced(t, s)
				settle(s)
				ends = append(ends, l.w.synced)
				page := (l.w.synced - 1) / pageBytes * pageBytes
				crashed := copyOf(fs)
				change(t, crashed, segmentPath(5), func(b []byte) { garble(b[page:][:pageBytes], rng) })
				requireCorrupt(t, crashed, segmentPath(5), "record %d", key)
				if page == 0 {
					continue // The header is gone too.
				}
				stopped, err := OpenStopped(testDir, reusing(crashed))
				require.NoError(t, err)
				require.ErrorContains(t, stopped.Garbled, segmentPath(5)+" is corrupt")
				before, _ := slices.BinarySearch(ends, page+1)
				require.Len(t, contents(stopped.storage, 1), before)
				require.NoError(t, stopped.Close())
			}
		})
	}
}

// Damage that hides more than the last block gives no backup.
func TestGarbageFarBeforeTheEndIsNoEnd(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openReusing(t, fs)
	putAndForce(t, s, 20, 2000)
	killed := copyOf(fs)
	require.NoError(t, s.Close())
	for _, fs := range []*vfs.MemFS{killed, fs} {
		rng := rand.New(rand.NewPCG(1, 1))
		change(t, fs, segmentPath(1), func(b []byte) { garble(b[pageBytes:][:pageBytes], rng) })
		_, err := OpenStopped(testDir, reusing(fs))
		require.ErrorContains(t, err, segmentPath(1)+" is corrupt")
	}
}

// In reused.zip, 78369956 has put 160 records of 300 bytes at three keys, forced each, and was killed.
// Its newest segment overwrites a used file, so garbage there passes for an unfinished write. After one start
// of this build it is damage.
func TestAFileThatAnEarlierBuildHasReused(t *testing.T) {
	archive, err := zip.OpenReader("testdata/reused.zip")
	require.NoError(t, err)
	defer func() { require.NoError(t, archive.Close()) }()
	unpacked := t.TempDir()
	require.NoError(t, os.CopyFS(unpacked, archive))
	fs := vfs.NewCrashableMem()
	_, err = vfs.Clone(vfs.Default, fs, filepath.Join(unpacked, testDir), testDir, vfs.CloneSync)
	require.NoError(t, err)
	path, _ := newestFile(t, fs)
	torn := copyOf(fs)

	s := openTest(t, fs)
	require.Contains(t, contents(s, 1), "1/0="+strings.Repeat("\x9f", 300))
	end := s.forcer.log.w.synced
	require.False(t, isZero(contentOf(t, torn, path)[end:][:headerBytes]), "an old segment shows")
	require.True(t, isZero(contentOf(t, fs, path)[end:]), "the start has wiped it")
	s.Put(1, 0, patterned(300, 'a'))
	forced(t, s)
	upgraded := copyOf(fs)
	require.NoError(t, s.Close())

	change(t, torn, path, func(b []byte) { b[end-1]++ })
	require.Contains(t, contents(reopened(t, torn), 1), "1/0="+strings.Repeat("\x9c", 300))
	change(t, upgraded, path, func(b []byte) { b[end+100]++ })
	requireCorrupt(t, upgraded, path)
}

// An earlier build leaves the last bytes of a slot as they are. They must not vouch for what it has written.
func TestZeroedEndsWithAWriteOfAnEarlierBuild(t *testing.T) {
	ours := slot{number: 7, end: 100, zeroed: true, sequence: 4}
	p := ours.encode()
	found, _ := decodeSlot(p)
	require.Equal(t, ours, found)
	theirs := slot{number: 7, end: 100, sequence: 6}
	copy(p, theirs.encode()[:slotBytes])
	found, _ = decodeSlot(p)
	require.Equal(t, theirs, found)
}
