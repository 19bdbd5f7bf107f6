package storage

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

func TestSpaceCountsAllFilesBelowTheDirectory(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, machineName), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a"), make([]byte, 100), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, machineName, "b"), make([]byte, 23), 0o600))
	require.NoError(t, os.Symlink("removed", filepath.Join(dir, "c")))
	space, err := (&Storage{fs: vfs.Default, dir: dir}).Space()
	require.NoError(t, err)
	require.Equal(t, int64(123), space.Used)
	require.Positive(t, space.Free)
	require.Greater(t, space.Size, space.Free)
}
