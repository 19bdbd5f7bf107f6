package storage

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
)

// cacheFS models what ext4 and XFS do after an fsync that fails: the pages count as written. The process
// reads their new content from memory, and further fsyncs succeed without them. But the disk has the old
// content. This is so for files that are overwritten in place.
type cacheFS struct {
	*vfs.MemFS
	mu     sync.Mutex
	fails  string // An fsync of a file whose name ends so fails,
	passes int    // after so many of them.
	disk   map[string]*diskFile
}

// diskFile is what the disk has of a file, and which pages still have to be written.
type diskFile struct {
	content []byte
	dirty   map[int64]bool
}

func newCacheFS(fs *vfs.MemFS) *cacheFS {
	return &cacheFS{MemFS: fs, disk: map[string]*diskFile{}}
}

func (c *cacheFS) content(name string) []byte {
	b, err := c.UnsafeGetFileDataBuffer(name)
	if err != nil {
		panic(err)
	}
	return b
}

func (c *cacheFS) OpenReadWrite(
	name string, category vfs.DiskWriteCategory, opts ...vfs.OpenOption,
) (vfs.File, error) {
	f, err := c.MemFS.OpenReadWrite(name, category, opts...)
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.disk[name] == nil { // The file was fsynced after it was made.
		c.disk[name] = &diskFile{append([]byte{}, c.content(name)...), map[int64]bool{}}
	}
	return &cacheFile{f, c, name, c.disk[name]}, nil
}

func (c *cacheFS) Rename(from, to string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.disk, to)
	if d := c.disk[from]; d != nil {
		delete(c.disk, from)
		c.disk[to] = d
	}
	return c.MemFS.Rename(from, to)
}

// powerFails returns what is on the disk.
func (c *cacheFS) powerFails() *vfs.MemFS {
	c.mu.Lock()
	defer c.mu.Unlock()
	after := c.CrashClone(vfs.CrashCloneCfg{})
	for name, d := range c.disk {
		if b, err := after.UnsafeGetFileDataBuffer(name); err == nil {
			copy(b, d.content)
		}
	}
	return after
}

type cacheFile struct {
	vfs.File
	on   *cacheFS
	name string
	disk *diskFile
}

func (f *cacheFile) WriteAt(p []byte, at int64) (int, error) {
	f.on.mu.Lock()
	defer f.on.mu.Unlock()
	for page := at / pageBytes; page*pageBytes < at+int64(len(p)); page++ {
		f.disk.dirty[page] = true
	}
	return f.File.WriteAt(p, at)
}

func (f *cacheFile) Sync() error {
	f.on.mu.Lock()
	defer f.on.mu.Unlock()
	dirty := maps.Clone(f.disk.dirty)
	clear(f.disk.dirty)
	if f.on.fails != "" && strings.HasSuffix(f.name, f.on.fails) {
		if f.on.passes--; f.on.passes < 0 {
			f.on.fails = ""
			return errorfs.ErrInjected
		}
	}
	b := f.on.content(f.name)
	if grown := len(b) - len(f.disk.content); grown > 0 {
		f.disk.content = append(f.disk.content, make([]byte, grown)...)
	}
	for page := range dirty {
		copy(f.disk.content[page*pageBytes:], b[page*pageBytes:min((page+1)*pageBytes, int64(len(b)))])
	}
	return f.File.Sync()
}

func (f *cacheFile) SyncData() error { return f.Sync() }

// A process restarts after a failed force, without a reboot. Then everything that it reads is durable: a
// power failure takes none of it.
func TestWhatAFailedForceLeavesIsWrittenAgain(t *testing.T) { failedForceIsWrittenAgain(t, filling) }

func failedForceIsWrittenAgain(t *testing.T, on func(vfs.FS) vfs.FS) {
	t.Helper()
	for seed := range uint64(60) {
		rng := rand.New(rand.NewPCG(seed, 1))
		fs := newCacheFS(vfs.NewCrashableMem())
		s := openTest(t, on(fs))
		key := uint64(0)
		put := func(s *Storage) error {
			for range 1 + rng.IntN(3) {
				s.Put(1, key, patterned(1+rng.IntN(3000), byte('a'+key%20)))
				key++
			}
			return forceErr(s)
		}
		for range rng.IntN(10) {
			require.NoError(t, put(s))
		}
		s.watermarks.pending.Wait()
		fs.mu.Lock()
		fs.fails, fs.passes = []string{segmentSuffix, newestName}[seed%2], 0
		fs.mu.Unlock()
		var err error
		for err == nil { // The file newest is written when a segment begins.
			err = put(s)
		}
		require.ErrorIs(t, err, errorfs.ErrInjected)
		require.NoError(t, s.Close())

		s = openTest(t, on(fs))
		read := contents(s, 1)
		require.NoError(t, put(s))
		require.Subset(t, contents(reopened(t, fs.powerFails()), 1), read, "seed %d", seed)
		require.NoError(t, s.Close())
		require.Subset(t, contents(reopened(t, fs.powerFails()), 1), read, fmt.Sprint("seed ", seed))
	}
}

// Remains of a crash behind the end of the log are overwritten with zeros for good, even if the fsync of
// these zeros fails. Otherwise they could be taken for a part of what is written next.
func TestRemainsAreNeverReadAgain(t *testing.T) {
	open := func(fs vfs.FS) (*Storage, error) {
		opts := testOptions(fs)
		opts.SegmentBytes = 256 << 10
		return Open(testDir, testIdentity, opts)
	}
	mem := vfs.NewCrashableMem()
	s, err := open(mem)
	require.NoError(t, err)
	s.Put(1, 1, []byte("kept"))
	forced(t, s)
	end := s.forcer.log.w.synced
	s.Put(1, 2, patterned(3*blockBytes, 'a'))
	forced(t, s)
	torn := copyOf(mem)
	require.NoError(t, s.Close())
	path, _ := newestFile(t, torn)
	change(t, torn, path, func(b []byte) { clear(b[end:pageBytes]) })

	fs := newCacheFS(torn)
	fs.fails, fs.passes = segmentSuffix, 1 // The first one is for the records that were read.
	_, err = open(fs)
	require.ErrorIs(t, err, errorfs.ErrInjected)
	s, err = open(fs)
	require.NoError(t, err)
	require.Equal(t, []string{"1/1=kept"}, contents(s, 1))
	fs.mu.Lock()
	fs.fails, fs.passes = segmentSuffix, 0
	fs.mu.Unlock()
	s.Put(1, 2, patterned(3*blockBytes, 'b'))
	require.ErrorIs(t, forceErr(s), errorfs.ErrInjected)
	after := fs.powerFails() // Only the first block has reached the disk.
	change(t, after, path, func(b []byte) { copy(b[:blockBytes], fs.content(path)) })
	require.NoError(t, s.Close())
	s, err = open(after)
	require.NoError(t, err)
	require.Equal(t, []string{"1/1=kept"}, contents(s, 1))
	require.NoError(t, s.Close())
}
