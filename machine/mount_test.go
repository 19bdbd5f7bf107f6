//go:build linux || darwin

package machine_test

import (
	"context"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/mountguard"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
)

const segment = 32 << 10

// volume is a true directory that is not mounted yet.
type volume struct {
	t         *testing.T
	dir, away string
	sums      map[string]uint32
}

// unmount takes a directory away, and leaves an empty one.
func unmount(t *testing.T, dir string) volume {
	t.Helper()
	v := volume{t: t, dir: dir, away: dir + ".volume", sums: checksums(t, dir)}
	require.NoError(t, os.Rename(dir, v.away))
	require.NoError(t, os.Mkdir(dir, 0o700))
	return v
}

// mount needs a bubble of synctest. No process uses a path between its two steps.
func (v volume) mount() {
	synctest.Wait()
	require.NoError(v.t, os.Rename(v.dir, v.dir+".hidden"))
	require.NoError(v.t, os.Rename(v.away, v.dir))
}

func (v volume) requireUnchanged() {
	v.t.Helper()
	require.Equal(v.t, v.sums, checksums(v.t, v.dir))
}

func checksums(t *testing.T, dir string) map[string]uint32 {
	t.Helper()
	sums := map[string]uint32{}
	require.NoError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		sums[path] = crc32.ChecksumIEEE(content)
		return err
	}))
	return sums
}

// onDisk returns a cluster in which process 1 has a directory on the real disk.
func onDisk(t *testing.T, processes int) (c *nodetest.Cluster, dir string) {
	t.Helper()
	dir = t.TempDir()
	configure := func(p process.ID, c *node.Config) {
		if p == 1 {
			c.Dir, c.Storage = dir, storage.Options{SegmentBytes: segment}
		}
	}
	return nodetest.New(t, nodetest.Config{Processes: processes, Configure: configure}), dir
}

// fill writes three segments, or until the first error.
func fill(t *testing.T, n *node.Node) error {
	t.Helper()
	for range 12 {
		if _, err := n.Broadcast(t.Context(), make([]byte, segment/4)); err != nil {
			return err
		}
	}
	return nil
}

func TestWritesAfterALateMountLeaveTheTrueLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, dir := onDisk(t, 1)
		require.Nil(t, c.Node(1).Config().Storage.FS)
		require.NoError(t, fill(t, c.Node(1)))
		c.Stop(1)
		v := unmount(t, dir)
		c.Start(1)
		v.mount()

		require.Error(t, fill(t, c.Node(1)))
		err := c.AwaitEnd(1)
		require.ErrorIs(t, err, mountguard.ErrReplaced)
		require.ErrorContains(t, err, "do not restart")
		v.requireUnchanged()
	})
}

func TestAFounderThatIsRefusedAfterALateMountBarsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, dir := onDisk(t, 3)
		c.AwaitDelivered(c.Broadcast(1, []byte("a")), 2, 3)
		c.Stop(1, 2, 3)
		v := unmount(t, dir)
		c.Start(1)
		v.mount()

		c.Start(2, 3)
		require.ErrorContains(t, c.AwaitEnd(1), "second cluster")
		v.requireUnchanged()
	})
}

// ownFS is the file system of a program.
type ownFS struct{ vfs.FS }

func TestASnapshotAfterALateMountLeavesTheTrueOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, files := t.TempDir(), &ownFS{vfs.Default}
		var r *machine.Replica[stateless]
		open := func(c node.Config) (*node.Node, error) {
			c.Dir, c.Storage.FS = dir, files
			opened, err := machine.Open(machine.Config{Node: c}, stateless{})
			require.NoError(t, err)
			t.Cleanup(func() { _ = opened.Close() }) // The test has stopped its process.
			r = opened
			return r.Node(), nil
		}
		c := nodetest.New(t, nodetest.Config{Processes: 1, Open: open})
		require.Same(t, files, r.Node().Config().Storage.FS)
		c.Stop(1)
		v := unmount(t, dir)
		c.Start(1)
		_, err := r.Do(t.Context(), []byte("a"))
		require.NoError(t, err)
		v.mount()

		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err = r.Truncate(ctx)
		require.ErrorIs(t, err, mountguard.ErrReplaced)
		c.Kill(1)
		v.requireUnchanged()
	})
}

func TestAMountWhileOpenReadsTheLogLeavesTheTrueOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, id := t.TempDir(), storage.Identity{Cluster: "c", Process: 1, Variant: "v"}
		options := storage.Options{SegmentBytes: segment}
		start := func() {
			s, err := storage.Open(dir, id, options)
			require.NoError(t, err)
			require.NoError(t, s.Close())
		}
		start()
		v := unmount(t, dir)
		require.NoError(t, os.CopyFS(dir, os.DirFS(v.away)))
		start()

		options.Reading = func(int, int) { v.mount() }
		_, err := storage.Open(dir, id, options)
		require.ErrorIs(t, err, mountguard.ErrReplaced)
		v.requireUnchanged()
	})
}

// stateless is a machine without a state.
type stateless struct{}

func (stateless) Apply(machine.Command) []byte { return nil }
func (stateless) Restore(io.Reader) error      { return nil }

func (stateless) Snapshot() (machine.Snapshot, error) {
	return func(io.Writer) error { return nil }, nil
}
