package image

import (
	"bytes"
	"errors"
	"io"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/machine/state"
	"paxon/register"
)

func drain(_ []byte, body io.Reader) error {
	_, err := io.Copy(io.Discard, body)
	return err
}

// alter replaces the content of the only file of a store.
func alter(t *testing.T, s *Store, change func([]byte) []byte) {
	t.Helper()
	path := s.path(names(t, s)[0])
	content, err := s.fs.(*vfs.MemFS).UnsafeGetFileDataBuffer(path)
	require.NoError(t, err)
	require.NoError(t, durable.Replace(s.fs, path, change(content)))
}

func flip(at int64) func([]byte) []byte { return func(p []byte) []byte { p[at]++; return p } }
func cut(at int64) func([]byte) []byte  { return func(p []byte) []byte { return p[:at] } }

func TestReplaceAndPrune(t *testing.T) {
	s := open(t, vfs.NewMem())
	require.Zero(t, s.Newest())
	replaced, newest := save(t, s, 10, nil), save(t, s, 10, small)
	kept, pruned := save(t, s, 8, small), save(t, s, 9, small)
	require.ErrorIs(t, s.ReadImage(replaced, drain), state.ErrDamaged)
	require.NoError(t, s.Prune(10, []state.Base{kept}))
	require.Len(t, names(t, s), 2)
	require.ErrorIs(t, s.ReadImage(pruned, drain), state.ErrDamaged)
	require.Equal(t, newest, s.Newest())
	requireImage(t, s, kept, small)
	require.NoError(t, s.Prune(11, nil))
	require.Zero(t, s.Newest())
}

func TestOpenSetsDamagedImagesAside(t *testing.T) {
	for _, damage := range []func([]byte) []byte{
		flip(0), flip(11), flip(99), flip(2*blockBytes + 99),
		cut(0), cut(preambleBytes + blockBytes), cut(2*blockBytes + 99),
	} {
		s := open(t, vfs.NewMem())
		save(t, s, 9, large)
		alter(t, s, damage)
		older := save(t, s, 5, small)
		s = open(t, s.fs)
		require.Equal(t, older, s.Newest())
		save(t, s, 8, small)
		require.NoError(t, errors.Join(s.Replaced(8), s.Prune(99, nil)))
		path, err := s.Damaged()
		require.Equal(t, s.path(names(t, s)[0]), path, "no older state replaces it")
		require.ErrorContains(t, err, path+": the file is damaged: from byte")
		require.NoError(t, s.Replaced(9))
		require.Empty(t, names(t, s))
	}
}

func TestOpenRefusesForeignImages(t *testing.T) {
	s := open(t, vfs.NewMem())
	save(t, s, 9, small)
	_, err := Open(s.fs, testDir, Options{Cluster: "blue"})
	require.ErrorContains(t, err, `cluster "red", expected "blue"`)
	alter(t, s, func([]byte) []byte { return preamble(2) })
	_, err = Open(s.fs, testDir, s.options)
	require.ErrorContains(t, err, "format 2, expected format 1")
	require.Len(t, names(t, s), 1)
	_, err = Open(s.fs, testDir, Options{Rate: -1})
	require.ErrorContains(t, err, "expected 0 or more")
}

func TestReadImageSetsOnlyDamagedImagesAside(t *testing.T) {
	s := open(t, vfs.NewMem())
	other, _ := encode(t, testHead, small)
	for i, damage := range []func(){
		func() { alter(t, s, flip(blockBytes+99)) },
		func() { alter(t, s, func([]byte) []byte { return other }) },
		func() { require.NoError(t, s.fs.Remove(s.path(names(t, s)[0]))) },
	} {
		b := save(t, s, 7, large)
		require.Equal(t, state.ErrDamaged, s.ReadImage(b, func([]byte, io.Reader) error {
			return state.ErrDamaged
		}))
		require.Equal(t, b, s.Newest())
		damage()
		require.ErrorIs(t, s.ReadImage(b, drain), state.ErrDamaged)
		require.Zero(t, s.Newest())
		path, _ := s.Damaged()
		require.Equal(t, i < 2, path != "", "the last one is missing")
		require.Equal(t, i < 2, len(names(t, s)) == 1)
	}
}

func TestReadImageReadsOnlyTheBlocksNeeded(t *testing.T) {
	s := open(t, vfs.NewMem())
	b := save(t, s, 7, large)
	alter(t, s, flip(blockBytes+99))
	require.NoError(t, s.ReadImage(b, func([]byte, io.Reader) error { return nil }))
}

func TestHead(t *testing.T) {
	s := open(t, vfs.NewMem())
	for _, want := range [][]byte{{}, small, large} {
		require.NoError(t, s.SetHead(want))
		head, err := s.Head()
		require.NoError(t, err)
		require.Equal(t, want, head)
	}
	alter(t, s, flip(2*blockBytes+99))
	_, err := open(t, s.fs).Head()
	require.ErrorIs(t, err, state.ErrDamaged)
}

func TestAFailedBodyLeavesNoFile(t *testing.T) {
	s := open(t, vfs.NewMem())
	_, err := s.WriteImage(7, nil, func(io.Writer) error { return assert.AnError })
	require.ErrorIs(t, err, assert.AnError)
	require.Panics(t, func() { _, _ = s.WriteImage(7, nil, func(io.Writer) error { panic("a bug") }) })
	require.Empty(t, names(t, s))
}

func TestCloseEndsWritersAndReaders(t *testing.T) {
	s := open(t, vfs.NewMem())
	b := save(t, s, 7, small)
	_, err := s.WriteImage(8, nil, func(w io.Writer) error {
		require.ErrorIs(t, s.ReadImage(b, func(_ []byte, body io.Reader) error {
			s.Close()
			_, err := io.ReadAll(body)
			return err
		}), ErrClosed)
		require.ErrorIs(t, writing(small)(w), ErrClosed)
		return nil
	})
	for _, err := range []error{err, s.SetHead(small), s.Prune(9, nil), s.ReadImage(b, drain)} {
		require.ErrorIs(t, err, ErrClosed)
	}
	require.Len(t, names(t, s), 1)
}

// The clock is simulated. A block takes longer than Silence.
func TestRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, begun := openAt(t, vfs.NewMem(), testDir, 1000), time.Now()
		b := save(t, s, 7, large[:40_000])
		require.InDelta(t, 40, time.Since(begun).Seconds(), 1)
		require.NoError(t, errors.Join(fetch(t, open(t, vfs.NewMem()), s, b, uncut)))
		require.InDelta(t, 80, time.Since(begun).Seconds(), 1)
	})
}

func TestConcurrentUse(t *testing.T) {
	s, other := open(t, vfs.NewMem()), open(t, vfs.NewMem())
	var all sync.WaitGroup
	for i := range 4 {
		all.Go(func() {
			for next := range register.Instance(50) {
				b, err := s.WriteImage(next+1, testHead, writing(bytes.Repeat(small, i)))
				assert.NoError(t, errors.Join(err, s.SetHead(small), s.Prune(next+1, nil)))
				assert.Greater(t, s.Newest().Next, next)
				err, _ = fetch(t, other, s, b, uncut)
				if err != nil {
					assert.ErrorIs(t, err, ErrGone)
				}
			}
		})
	}
	all.Wait()
	require.Len(t, names(t, s), 2)
	require.NoError(t, s.ReadImage(s.Newest(), drain))
}
