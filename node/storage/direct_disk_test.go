package storage

import (
	"bytes"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/register"
)

// On the real disk, large forces go to reserved segments if the file system suits. A reader that uses the
// page cache sees each direct write, although it has cached the zeros that were there before.
func TestReadersFollowDirectWrites(t *testing.T) {
	dir := t.TempDir()
	probe, err := vfs.Default.Create(filepath.Join(dir, "probe"), category)
	require.NoError(t, err)
	suits := enableDirect(probe) == nil && probe.Preallocate(0, pageBytes) == nil
	require.NoError(t, probe.Close())

	dir = filepath.Join(dir, "p1")
	opts := Options{SegmentBytes: 1 << 20}
	s, err := Open(dir, testIdentity, opts)
	require.NoError(t, err)
	rng := rand.New(rand.NewPCG(1, 1))
	var batches []register.Value
	for i := range 40 {
		batch := patterned(bareBytes/2+rng.IntN(2*bareBytes), byte(i))
		batches = append(batches, batch)
		s.History.Append(batch, false)
		require.NoError(t, forceHistory(s.History))
		var active uint32
		var end int64
		whileIdle(s, func(l *forcedLog) { active, end = l.active.number, l.w.synced })
		f, err := vfs.Default.Open(filepath.Join(dir, logName, fileName(active, segmentSuffix)))
		require.NoError(t, err)
		read, err := readRecords(f, active, opts.SegmentBytes, func(int64, []byte) error { return nil })
		require.NoError(t, closeAfter(err, f))
		require.Equal(t, end, read)
	}
	require.Equal(t, suits, isDirect(s))
	require.NoError(t, s.Close())

	s, err = Open(dir, testIdentity, opts)
	require.NoError(t, err)
	for i, want := range batches {
		got, err := s.History.ReadAt(register.Instance(i+1), 1)
		require.NoError(t, err)
		require.True(t, bytes.Equal(want, got[0]), "batch %d", i+1)
	}
	require.NoError(t, s.Close())
}
