package node

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/process"
)

// saveDir copies a directory. The function that it returns replaces the directory by the copy.
func saveDir(t *testing.T, dir string) (restore func()) {
	t.Helper()
	saved := filepath.Join(t.TempDir(), "saved")
	require.NoError(t, os.CopyFS(saved, os.DirFS(dir)))
	return func() {
		t.Helper()
		require.NoError(t, os.RemoveAll(dir))
		require.NoError(t, os.CopyFS(dir, os.DirFS(saved)))
	}
}

// A process is started on an older copy of its directory, several times. It stops each time, with the reason
// and what to do. The others go on, and so does the process once it has the right directory.
func TestOlderCopy(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, "fall+spring", nil)
	c.open()
	sent := c.load("one", 1, 2)
	c.close(3)
	older := saveDir(t, c.configs[3].Dir)
	c.open(3)
	sent += c.load("two", 1, 2)
	c.close(3)
	right := saveDir(t, c.configs[3].Dir)
	older()
	for range 3 { // The second time it has as many starts as the right one had.
		c.open(3)
		lost := c.nodes[3]
		delete(c.nodes, 3)
		_ = disowned(t, c.ctx.Done(), lost,
			"p3 has come with another copy of its directory", "in start 2", "members replace 3")
	}
	sent += c.load("three", 1, 2)
	right()
	c.open(3)
	c.requireSame(sent + c.load("four", 1, 2))
}

// The same happens with Registers.
func TestRegistersOlderCopy(t *testing.T) {
	c := newRegistersCluster(t, nil)
	c.fill(100, "a")
	c.close(3)
	older := saveDir(t, c.dir+"/p3")
	c.open(3)
	c.fill(100, "b")
	c.close(3)
	older()
	c.open(3)
	lost := c.running[3]
	delete(c.running, 3)
	_ = disowned(t, c.ctx.Done(), lost, "another copy of its directory", "paxon kv members replace 3 ")
	c.holds(1, "b")
}

// A process restarts on a snapshot of its disk that was taken while it ran. The copy has all its starts, but
// not everything that the process had reported as durable.
func TestCopyOfARunningProcess(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, "fall+spring", func(config *Config) {
		config.Storage.FS = vfs.NewCrashableMem()
	})
	c.open()
	sent := c.load("before", 1, 2)
	config := c.configs[3]
	disk, ok := config.Storage.FS.(*vfs.MemFS)
	require.True(t, ok)
	copied := disk.CrashClone(vfs.CrashCloneCfg{})
	sent += c.load("meanwhile", 1, 5)
	later := c.nodes[3].host.Storage.Mark().End
	sent += c.load("after", 1, 5)
	for _, id := range []process.ID{1, 2} {
		told := func() bool { return c.nodes[id].host.Storage.MarkOf(3).End > later }
		require.Eventually(t, told, guard, time.Millisecond)
	}
	c.close(3)
	config.Storage.FS = copied
	c.configs[3] = config
	c.open(3)
	lost := c.nodes[3]
	delete(c.nodes, 3)
	_ = disowned(t, c.ctx.Done(), lost, "p3 has come with an older copy", "in start 1", "replace 3")
	config.Storage.FS = disk
	c.configs[3] = config
	c.open(3)
	c.requireSame(sent + c.load("right", 1, 2))
}
