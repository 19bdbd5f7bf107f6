package storage

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// TestStarts requires that a directory can tell its own starts from those of a copy.
func TestStarts(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	first := s.Start()
	require.EqualValues(t, 1, first.Incarnation)
	require.NotEmpty(t, first.Lot)
	older := crash(fs, rand.New(rand.NewPCG(1, 1)))
	require.NoError(t, s.Close())
	s = openTest(t, fs)
	second := s.Start()
	require.True(t, s.Had(first))
	require.True(t, s.Had(second))
	require.True(t, s.Had(Start{}), "the other process has not seen it yet")
	require.True(t, s.Had(Start{Incarnation: 1}), "of a build that draws no lot")
	require.False(t, s.Had(Start{Incarnation: 3, Lot: "x"}))
	require.NoError(t, s.Close())

	s = openTest(t, older)
	require.Equal(t, second.Incarnation, s.Incarnation())
	require.True(t, s.Had(first))
	require.False(t, s.Had(second))
	require.NoError(t, s.Deny(second))
	for range maxStarts + 1 {
		require.NoError(t, s.starts.begin(s.incarnation+1, watermark{}))
		s.incarnation++
	}
	require.Len(t, s.starts.file.Load().Own, maxStarts)
	require.True(t, s.Had(first), "it is too long ago to tell")
	require.False(t, s.Had(second), "it was denied")
	require.NoError(t, s.Close())
	s = openTest(t, older)
	require.False(t, s.Had(second))
	require.NoError(t, s.Close())
}

// TestStartsOfPeers notes starts of another process. The latest counts.
func TestStartsOfPeers(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	directory, last := s.Seen(2)
	require.Empty(t, directory)
	require.Zero(t, last)
	_, err := s.Recognize(2, "two")
	require.NoError(t, err)
	for _, start := range []Start{{3, "a"}, {4, "b"}, {3, "a"}} {
		require.NoError(t, s.Meet(2, start))
	}
	require.NoError(t, s.Close())
	s = openTest(t, crash(fs, rand.New(rand.NewPCG(1, 1))))
	directory, last = s.Seen(2)
	require.Equal(t, "two", directory)
	require.Equal(t, Start{4, "b"}, last)
	require.NoError(t, s.Close())
}

// TestStartsAreChecked changes a byte of the file.
func TestStartsAreChecked(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	require.NoError(t, s.Close())
	change(t, fs, s.path(startsName), func(b []byte) { b[len(b)/2]++ })
	_, err := Open(testDir, testIdentity, testOptions(fs))
	var corrupt *CorruptError
	require.ErrorAs(t, err, &corrupt)
	require.Equal(t, s.path(startsName), corrupt.File)
}
