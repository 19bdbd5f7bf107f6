//go:build unix

package durable_test

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
)

// A file is locked once, under whatever path, and closing it elsewhere does not unlock it.
func TestLockFile(t *testing.T) {
	dir := t.TempDir()
	path, link := filepath.Join(dir, "LOCK"), filepath.Join(dir, "link")
	first, err := durable.LockFile(vfs.Default, path)
	require.NoError(t, err)
	require.NoError(t, os.Symlink(path, link))
	for _, again := range []string{path, link, dir + "/./LOCK", path} {
		_, err = durable.LockFile(vfs.Default, again)
		require.ErrorIs(t, err, durable.ErrLocked, again)
	}
	// Older builds lock the file like this, and their shared disks by flock.
	_, err = vfs.Default.Lock(path)
	require.Error(t, err)
	f, err := os.Open(path)
	require.NoError(t, err)
	require.Error(t, syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB))
	require.NoError(t, f.Close())

	require.NoError(t, first.Close())
	earlier, err := vfs.Default.Lock(path)
	require.NoError(t, err)
	_, err = durable.LockFile(vfs.Default, path)
	require.ErrorIs(t, err, durable.ErrLocked)
	require.NoError(t, earlier.Close())
	second, err := durable.LockFile(vfs.Default, link)
	require.NoError(t, err)
	require.NoError(t, second.Close())
}

func TestLockInMemory(t *testing.T) {
	fs := vfs.NewMem()
	first, err := durable.LockFile(fs, "LOCK")
	require.NoError(t, err)
	_, err = durable.LockFile(fs, "LOCK")
	require.ErrorIs(t, err, durable.ErrLocked)
	require.NoError(t, first.Close())
}
