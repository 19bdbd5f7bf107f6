package machine_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
)

func TestAFollowerAppliesNothingAfterAFailedClaim(t *testing.T) {
	c, files := alone(t), vfs.NewMem()
	c.Node.Storage.FS = files
	n, err := node.Open(c.Node)
	require.NoError(t, err)
	_, err = n.Broadcast(t.Context(), []byte("a"))
	require.NoError(t, err)
	require.NoError(t, n.Close())

	c.Node.Storage.FS = errorfs.Wrap(files, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpCreate && strings.Contains(op.Path, filepath.Join("machine", "owner")) {
			return errorfs.ErrInjected
		}
		return nil
	}))
	m := newCounter()
	_, err = machine.Follow(c, m)
	require.ErrorIs(t, err, errorfs.ErrInjected)
	require.Empty(t, m.counts)
}
