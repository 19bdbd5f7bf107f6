package released_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/smalldisk"
	"paxon/node/released"
	"paxon/node/storage"
)

// A start that could not read full.json would release half of the free room once more, and write that down.
func TestAReleasedPartOfTheReserveCounts(t *testing.T) {
	dir := filepath.Join(released.Unpack(t, "reserve"), "p1")
	full := filepath.Join(dir, "full.json")
	before := lines(t, full)
	stopped, err := storage.OpenStopped(dir, storage.Options{})
	require.NoError(t, err)
	require.NoError(t, stopped.Close())
	restart := func() {
		disk := smalldisk.New(vfs.Default, dir, 4<<20)
		s, err := storage.Open(dir, stopped.Identity, storage.Options{FS: disk})
		require.NoError(t, err)
		require.NoError(t, s.Close())
	}
	restart()
	require.Equal(t, before, lines(t, full))
	require.NoError(t, os.Remove(full))
	restart()
	require.NotEqual(t, before, lines(t, full))
}
