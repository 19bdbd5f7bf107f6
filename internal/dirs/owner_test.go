//go:build unix

package dirs_test

import (
	"cmp"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/dirs"
)

func TestCheckOwner(t *testing.T) {
	shm := t.TempDir()
	require.NoError(t, os.Chmod(shm, os.ModeSticky|0o777))
	folder, link := filepath.Join(shm, "folder"), filepath.Join(shm, "link")
	require.NoError(t, os.Mkdir(folder, 0o777))
	require.NoError(t, os.Symlink("/", link))
	owner := os.Geteuid()
	if owner == 0 { // What root owns is good for all.
		owner = 4711
		require.NoError(t, os.Chown(folder, owner, -1))
		require.NoError(t, os.Lchown(link, owner, -1))
	}
	for _, dir := range []string{folder, link, filepath.Join(folder, "new")} {
		require.NoError(t, dirs.CheckOwner(dir, owner))
		require.ErrorContains(t, dirs.CheckOwner(dir, owner+1), filepath.Join(shm, ""))
	}
}

func TestKeeper(t *testing.T) {
	above := t.TempDir()
	dir, user := filepath.Join(above, "data"), cmp.Or(os.Geteuid(), 4711)
	require.NoError(t, os.Mkdir(dir, 0o700))
	require.NoError(t, os.Chown(dir, user, -1))
	if dirs.CheckPlanted(above, 0) != nil { // The temporary directory of a user is in /tmp.
		user = 0
	}
	require.Equal(t, user, dirs.Keeper(dir))
	require.Equal(t, user, dirs.Keeper(filepath.Join(dir, "not", "yet")))
	require.NoError(t, os.Chmod(above, os.ModeSticky|0o777))
	require.Zero(t, dirs.Keeper(dir))
}
