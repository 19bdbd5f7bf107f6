package disks

import (
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestWriteMarks writes the fixture marks into the directory INTO. It runs in node/disks of a release.
// The second rename fails for version 2 of a block and of the fence, as it can on NFS.
func TestWriteMarks(t *testing.T) {
	root := diskWith(t, nil)
	require.NoError(t, writeVersion(attachedBy(1, root, root), 1))
	require.NoError(t, attachedBy(1, root, root).raiseFence(1))
	failing := twoRenames{Root: root, observe: func() {}, second: syscall.EIO}
	require.ErrorIs(t, writeVersion(attachedBy(1, root, failing), 2), syscall.EIO)
	require.ErrorIs(t, attachedBy(1, root, failing).raiseFence(2), syscall.EIO)
	require.NoError(t, os.CopyFS(os.Getenv("INTO"), root.FS()))
}
