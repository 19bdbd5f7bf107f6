package node_test

import (
	"io/fs"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

func TestAnUnreadableFileIsLoggedOnceAndStopsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var failure atomic.Value
		log, lines := test.NewNullLogger()
		c := nodetest.New(t, nodetest.Config{Processes: 1, Configure: func(_ process.ID, c *node.Config) {
			c.Logger, c.Storage.SegmentBytes, c.Storage.TailBytes = log, 32<<10, 1
			c.Options.Limits.CheckpointBatches = 1
			c.Storage.FS = errorfs.Wrap(c.Storage.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
				if err, set := failure.Load().(error); set && op.Kind == errorfs.OpFileReadAt &&
					strings.HasSuffix(op.Path, "000002.seg") {
					return &fs.PathError{Op: "read", Path: op.Path, Err: err}
				}
				return nil
			}))
		}})
		var last tob.Position
		for range 60 {
			last = c.Broadcast(1, make([]byte, 6<<10))
			synctest.Wait()
		}
		n := c.Node(1)
		read := func() (messages int, err error) {
			for _, err = range n.Deliveries(t.Context(), tob.Position{}) {
				if messages++; messages == 60 {
					break
				}
			}
			return messages - 1, err
		}
		failure.Store(syscall.EMFILE)
		_, err := read()
		require.ErrorIs(t, err, syscall.EMFILE)
		require.Empty(t, n.Damaged(), "the file is whole")

		failure.Store(syscall.EIO)
		for range 2 {
			messages, err := read()
			require.Equal(t, 5, messages, "those of the first file")
			require.ErrorAs(t, err, new(*node.UnreadableError))
		}
		require.Len(t, n.Damaged(), 1)
		require.Equal(t, "p1/log/000002.seg", n.Damaged()[0].File)
		require.NoError(t, n.Ready(t.Context()))
		synctest.Wait()
		named := 0
		for _, line := range lines.AllEntries() {
			if line.Data["file"] == "p1/log/000002.seg" {
				named++
			}
		}
		require.Equal(t, 1, named)
		_, err = n.Truncate(t.Context(), last.Instance)
		require.NoError(t, err)
		require.Empty(t, n.Damaged())
	})
}
