package storage

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/process"
)

func openFounder(t *testing.T, fs vfs.FS, founds bool) (*Storage, Charter) {
	t.Helper()
	id := testIdentity
	id.Founds = founds
	s, err := Open(testDir, id, testOptions(fs))
	require.NoError(t, err)
	c, err := s.Charter()
	require.NoError(t, err)
	return s, c
}

func TestTheCharterHasFormat1(t *testing.T) {
	fs := vfs.NewMem()
	s, _ := openFounder(t, fs, true)
	chosen := Charter{Directories: map[process.ID]string{1: "ONE", 2: "TWO"}, Waits: true}
	require.NoError(t, s.SetCharter(chosen))
	require.NoError(t, s.Close())
	fixture, err := readText(vfs.Default, "testdata/charter.json")
	require.NoError(t, err)
	written, err := readText(fs, s.path(charterName))
	require.NoError(t, err)
	require.Equal(t, string(fixture), string(written))

	s, found := openFounder(t, fs, true)
	require.Equal(t, chosen, found)
	require.NoError(t, s.Close())
	change(t, fs, s.path(charterName), func(b []byte) { b[len(b)/2]++ })
	_, err = Open(testDir, testIdentity, testOptions(fs))
	require.ErrorAs(t, err, new(*CorruptError))
}

func TestOnlyANewFounderWaits(t *testing.T) {
	fs := vfs.NewMem()
	for _, start := range []struct{ founds, waits bool }{
		{true, true}, {true, true}, {false, false}, {true, false},
	} {
		s, c := openFounder(t, fs, start.founds)
		require.Equal(t, start.waits, c.Waits)
		require.NoError(t, s.Close())
	}
}

// An earlier build leaves the file as it is, and votes.
func TestAStartOfAnEarlierBuildEndsTheWait(t *testing.T) {
	fs := vfs.NewMem()
	s, _ := openFounder(t, fs, true)
	require.NoError(t, s.Close())
	first, err := readText(fs, s.path(charterName))
	require.NoError(t, err)
	s, _ = openFounder(t, fs, true)
	require.NoError(t, s.Close())
	require.NoError(t, durable.Replace(fs, s.path(charterName), first))
	s, c := openFounder(t, fs, true)
	require.Zero(t, c)
	require.NoError(t, s.Close())
}

func TestAFounderThatForgetsBeginsAnewUntilItHasACharter(t *testing.T) {
	fs := vfs.NewMem()
	id := testIdentity
	id.Founds = true
	id.Forgets = true
	start := func(then Charter) (process.Incarnation, string) {
		s, err := Open(testDir, id, testOptions(fs))
		require.NoError(t, err)
		c, err := s.Charter()
		require.NoError(t, err)
		require.True(t, c.Waits)
		require.NoError(t, s.SetCharter(then))
		require.NoError(t, s.Close())
		return s.Incarnation(), s.Directory()
	}
	chosen := Charter{Directories: map[process.ID]string{1: "ONE", 2: "TWO"}, Waits: true}
	_, first := start(Charter{Waits: true})
	incarnation, second := start(chosen)
	require.EqualValues(t, 1, incarnation)
	require.NotEqual(t, first, second, "the directory may be a copy of one that has voted")
	incarnation, third := start(chosen)
	require.EqualValues(t, 2, incarnation)
	require.Equal(t, second, third)
}

// Its images and its database have that name.
func TestAStateMachineKeepsTheNameOfItsDirectory(t *testing.T) {
	id := testIdentity
	id.Founds = true
	id.Forgets = true
	opts := testOptions(vfs.NewMem())
	opts.Imaged = true
	var names []string
	for range 2 {
		s, err := Open(testDir, id, opts)
		require.NoError(t, err)
		names = append(names, s.Directory())
		require.NoError(t, s.Close())
	}
	require.Equal(t, names[0], names[1])
}
