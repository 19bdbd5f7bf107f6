//go:build long

package disks_test

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/disks"
	"paxon/process"
)

// The identity of disk 2 is a pipe. Its replacement comes late, and is not sought behind the pipe.
func TestAHungDiskBlocksNoStartAndNoOtherDisk(t *testing.T) {
	t.Parallel()
	paths := format(t, 3)
	pipe := filepath.Join(paths[1], "disk.json")
	require.NoError(t, os.Remove(pipe))
	require.NoError(t, syscall.Mkfifo(pipe, 0o600))
	writer, err := os.OpenFile(pipe, os.O_RDWR, 0)
	require.NoError(t, err)
	defer func() { require.NoError(t, writer.Close()) }()

	e, _ := open(t, 1, paths, timeout(0))
	fresh, err := e.Prepare(t.TempDir())
	require.NoError(t, err)
	require.NoError(t, os.Rename(fresh.Path, fresh.Path+".away"))
	e.Share(replaced(process.DiskRetired, fresh))
	e.Read(3, 1, func(blocks) {})
	require.ErrorAs(t, (<-e.reports).err, new(*disks.UnformattedError))
	require.NoError(t, os.Rename(fresh.Path+".away", fresh.Path))
	e.write(3, 1, "v")
	e.write(0, 1, "v")
}
