package disks_test

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestADiskThatTakesNoWriteTellsItsRoom(t *testing.T) {
	paths := format(t, 1)
	require.NoError(t, os.MkdirAll(filepath.Join(paths[0], "p1", "1.tmp"), 0o755))
	e, _ := open(t, 1, paths)
	e.Write(0, 1, "v", func() {})
	require.Error(t, (<-e.reports).err)
	var system syscall.Statfs_t
	require.NoError(t, syscall.Statfs(paths[0], &system))
	s := e.Status()[0]
	require.InEpsilon(t, system.Blocks*uint64(system.Frsize), s.Size, 0.1) // Some file systems share a pool.
	require.InDelta(t, system.Files, s.Inodes, float64(system.Files)/10)
	require.Positive(t, s.Free)
	require.Less(t, s.Free, s.Size)
	require.Less(t, s.FreeInodes, max(s.Inodes, 1))
}
