package node_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/storage"
	"paxon/process"
)

func TestABarGivesTheStepsOfItsCase(t *testing.T) {
	for what, decided := range map[string]bool{"could begin": false, "has begun": true} {
		for _, released := range []string{"", `save both by "paxon backup", and choose one: `} {
			c := node.Config{
				Cluster: "c", Process: 1, Dir: t.TempDir(), Peers: map[process.ID]string{1: "127.0.0.1:0"},
				AutoInit: true,
			}
			reason := "node: p1 " + what + ` a second cluster "c" beside that of p2: ` + released + "refused"
			content := fmt.Appendf(nil, `{"format":1,"reason":%q}`, reason)
			require.NoError(t, os.WriteFile(filepath.Join(c.Dir, "barred.json"), content, 0o600))
			_, err := node.Open(c)
			for _, step := range []string{"bring back the right", "delete only barred.json", "replace the"} {
				require.ErrorContains(t, err, step)
			}
			for _, step := range []string{"choose one", " stop "} {
				require.Equal(t, decided, strings.Contains(err.Error(), step), err)
			}
		}
	}
}

func TestABarThatCannotBeReadBarsTheStart(t *testing.T) {
	open := func(failing string, why error) error {
		c := node.Config{Cluster: "c", Process: 1, Dir: "data"}
		c.Peers = map[process.ID]string{1: "127.0.0.1:0"}
		c.Storage.FS = errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
			if strings.Contains(op.Path, failing) {
				return why
			}
			return nil
		}))
		_, err := node.Open(c)
		return err
	}
	for _, why := range []error{syscall.EIO, syscall.EACCES} {
		err := open("barred.json", why)
		require.ErrorIs(t, err, why)
		require.ErrorContains(t, err, "barred.json bars the start")
	}
	var denied *storage.AccessError
	require.ErrorAs(t, open("data", syscall.EACCES), &denied, "the storage explains a whole directory")
}
