//go:build unix

package machine_test

import (
	"bytes"
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/dirs"
	"paxon/machine"
)

func TestBeginLeavesItsFilesToTheOwnerOfTheDirectory(t *testing.T) {
	c := alone(t)
	c.Node.Dir, c.Node.Storage.FS = t.TempDir(), nil
	owner := cmp.Or(os.Geteuid(), 4711) // Only root can write for another user.
	require.NoError(t, os.Chown(c.Node.Dir, owner, -1))

	require.NoError(t, machine.Begin(c, bytes.NewReader(backupOf(t, "old", 10))))

	var owners []int
	require.NoError(t, filepath.Walk(c.Node.Dir, func(_ string, info fs.FileInfo, err error) error {
		user, _ := dirs.Owner(info)
		owners = append(owners, user)
		return err
	}))
	require.Greater(t, len(owners), 2)
	require.Subset(t, []int{owner}, owners)
}
