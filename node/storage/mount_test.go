//go:build unix

package storage

import (
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestANewDiskIsEmpty(t *testing.T) {
	id := Identity{Cluster: "c", Process: 1, Variant: "paxos"}
	disk := func() string {
		dir := t.TempDir()
		require.NoError(t, os.Mkdir(filepath.Join(dir, "lost+found"), 0o700))
		return dir
	}
	restored := disk()
	require.ErrorIs(t, Create(restored, id, Options{}, func(*Storage) error { return io.EOF }), io.EOF)
	require.DirExists(t, filepath.Join(restored, "lost+found"), "a failure removes only its own files")
	require.NoError(t, Create(restored, id, Options{}, func(*Storage) error { return nil }))
	for _, dir := range []string{restored, disk()} {
		_, err := Inspect(dir, id, Options{})
		require.NoError(t, err)
		s, err := Open(dir, id, Options{})
		require.NoError(t, err)
		require.NoError(t, s.Close())
	}
}

func TestOtherUsersCannotReadTheData(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0o022))
	above, existing := filepath.Join(t.TempDir(), "above"), t.TempDir()
	require.NoError(t, os.Chmod(existing, 0o755))
	for _, dir := range []string{above + "/new/", existing} {
		s, err := Open(dir, Identity{Cluster: "c", Process: 1, Variant: "paxos"}, Options{})
		require.NoError(t, err)
		require.NoError(t, s.Close())
	}
	for dir, mode := range map[string]os.FileMode{
		above: 0o755, above + "/new": 0o700, existing: 0o755, filepath.Join(existing, logName): 0o700,
	} {
		info, err := os.Stat(dir)
		require.NoError(t, err)
		require.Equal(t, mode, info.Mode().Perm(), dir)
	}
}
