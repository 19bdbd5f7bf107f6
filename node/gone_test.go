package node_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
)

// awaitLook lets so much virtual time pass that each process looks at its directory.
func awaitLook() { <-time.After(5 * time.Second) }

func TestAProcessWithoutItsDirectoryIsNotReadyUntilThatIsBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var files vfs.FS
		c := nodetest.New(t, nodetest.Config{
			Processes: 1, Configure: func(_ process.ID, c *node.Config) { files = c.Storage.FS },
		})
		c.Broadcast(1, []byte("a"))
		n := c.Node(1)
		c.StallDisk(1)
		awaitLook()
		require.NoError(t, n.Gone(), "the disk is only slow")
		c.ResumeDisk(1)
		for _, path := range []string{"p1", "p1/log", "p1/identity.json"} {
			require.NoError(t, files.Rename(path, "moved"))
			awaitLook()
			require.ErrorIs(t, n.Ready(t.Context()), node.ErrDirectoryGone)
			s, err := n.Backup(t.Context(), new(strings.Builder), node.BackupOptions{})
			require.NoError(t, err)
			require.EqualValues(t, 1, s.Entries)
			require.NoError(t, files.Rename("moved", path))
			awaitLook()
			require.NoError(t, n.Ready(t.Context()))
		}
	})
}

// movable is a cluster of one process in virtual time, with its directory on the real disk.
type movable struct {
	*nodetest.Cluster
	t         *testing.T
	dir, away string
}

func runMovable(t *testing.T, name string, scene func(m movable)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) { scene(newMovable(t)) })
	})
}

const movableSegment = 32 << 10

func newMovable(t *testing.T) movable {
	t.Helper()
	root := t.TempDir()
	m := movable{t: t, dir: filepath.Join(root, "dir"), away: filepath.Join(root, "away")}
	m.Cluster = nodetest.New(t, nodetest.Config{Processes: 1, Configure: func(_ process.ID, c *node.Config) {
		c.Dir = m.dir
		c.Storage = storage.Options{SegmentBytes: movableSegment}
	}})
	m.Broadcast(1, []byte("early"))
	synctest.Wait()
	return m
}

func (m movable) log() string { return filepath.Join(m.dir, "log") }

func (m movable) must(err error) {
	m.t.Helper()
	require.NoError(m.t, err)
}

// moveFar does what mv does between two file systems.
func (m movable) moveFar(from, to string) {
	m.must(os.CopyFS(to, os.DirFS(from)))
	m.must(os.RemoveAll(from))
}

// fillSegments makes the log begin new segments.
func (m movable) fillSegments() {
	for range 8 {
		m.Broadcast(1, make([]byte, movableSegment/4))
	}
	synctest.Wait()
}

func (m movable) requireGone() {
	m.t.Helper()
	awaitLook()
	require.ErrorIs(m.t, m.Node(1).Ready(m.t.Context()), node.ErrDirectoryGone)
}

// requireBar shows that a crash may come next. Kill still lets the process look at its directory.
func (m movable) requireBar() {
	m.t.Helper()
	if _, err := os.Stat(filepath.Join(m.dir, "barred.json")); err != nil {
		require.FileExists(m.t, filepath.Join(m.log(), "barred.json"))
	}
}

func (m movable) requireBarred() {
	m.t.Helper()
	err := m.TryStart(1)
	require.ErrorContains(m.t, err, "bars every start")
	require.ErrorContains(m.t, err, "keep barred.json, and replace the process")
}

func TestTheCopyOfARunningDirectoryIsBarred(t *testing.T) {
	for name, move := range map[string]func(m movable){
		"moved back": func(m movable) {
			m.moveFar(m.dir, m.away)
			m.requireGone()
			m.moveFar(m.away, m.dir)
		},
		"behind a link": func(m movable) {
			m.moveFar(m.dir, m.away)
			m.must(os.Symlink(m.away, m.dir))
		},
		"the log goes on in its copy before the next look": func(m movable) {
			m.moveFar(m.log(), m.away)
			m.must(os.Symlink(m.away, m.log()))
			m.fillSegments()
		},
		"older than the active segment": func(m movable) {
			m.must(os.CopyFS(m.away, os.DirFS(m.dir)))
			m.fillSegments()
			m.must(os.RemoveAll(m.dir))
			m.must(os.Rename(m.away, m.dir))
		},
	} {
		runMovable(t, name, func(m movable) {
			move(m)
			m.requireGone()
			m.requireBar()
			m.Kill(1)
			m.requireBarred()
		})
	}
	runMovable(t, "restarted before the next look", func(m movable) {
		m.moveFar(m.dir, m.away)
		m.moveFar(m.away, m.dir)
		m.Broadcast(1, []byte("late"))
		m.Stop(1)
		m.requireBarred()

		stopped, err := node.OpenSurvivor(m.dir, storage.Options{})
		require.NoError(m.t, err, "a backup reads the copy")
		require.ErrorContains(m.t, stopped.Barred(), "was replaced by a copy")
		m.must(stopped.Close())
	})
}

func TestASoundDirectoryIsNotBarred(t *testing.T) {
	for name, move := range map[string]func(m movable){
		"renamed and back": func(m movable) {
			m.must(os.Rename(m.dir, m.away))
			m.requireGone()
			m.must(os.Rename(m.away, m.dir))
		},
		"renamed behind a link": func(m movable) {
			m.must(os.Rename(m.dir, m.away))
			m.must(os.Symlink(m.away, m.dir))
			m.fillSegments()
		},
		"moved while stopped": func(m movable) {
			m.Kill(1)
			m.moveFar(m.dir, m.away)
			m.moveFar(m.away, m.dir)
			m.Start(1)
		},
		"its log is back in the place of a copy": func(m movable) {
			m.must(os.Rename(m.log(), m.away))
			m.must(os.CopyFS(m.log(), os.DirFS(m.away)))
			m.requireGone()
			m.Stop(1)
			m.must(os.RemoveAll(m.log()))
			m.must(os.Rename(m.away, m.log()))
			m.Start(1)
		},
		"its segment is back in the place of another file": func(m movable) {
			segment := filepath.Join(m.log(), "000001.seg")
			m.must(os.Rename(segment, m.away))
			m.must(os.WriteFile(segment, nil, 0o600))
			m.requireGone()
			m.requireBar()
			m.must(os.Rename(m.away, segment))
		},
		"that of another process": func(m movable) {
			other := newMovable(m.t)
			other.Stop(1)
			m.must(os.Rename(m.dir, m.away))
			m.must(os.Symlink(other.dir, m.dir))
			m.requireGone()
			other.Start(1)
			m.must(os.Remove(m.dir))
			m.must(os.Rename(m.away, m.dir))
		},
	} {
		runMovable(t, name, func(m movable) {
			move(m)
			awaitLook()
			m.must(m.Node(1).Ready(m.t.Context()))
			m.Stop(1)
			m.must(m.TryStart(1))
		})
	}
}

// mountLate starts the process on an outdated copy of a folder, and then brings back the true one. The
// process has started so many times on the true folder since the copy was made.
func (m movable) mountLate(folder string, starts int) {
	outdated := filepath.Join(m.t.TempDir(), "outdated")
	m.Stop(1)
	m.must(os.CopyFS(outdated, os.DirFS(folder)))
	for range starts {
		m.Start(1)
		m.Broadcast(1, []byte("late"))
		m.Stop(1)
	}
	m.must(os.Rename(folder, m.away))
	m.must(os.Rename(outdated, folder))
	m.Start(1)
	awaitLook()
	m.must(os.Rename(folder, outdated))
	m.must(os.Rename(m.away, folder))
}

func TestALateMountDoesNotBarTheTrueDirectory(t *testing.T) {
	for starts, name := range []string{"a lower incarnation", "the same incarnation", "a higher one"} {
		runMovable(t, name, func(m movable) {
			m.mountLate(m.dir, starts)
			m.requireGone()
			require.ErrorContains(m.t, m.Node(1).Gone(), "the true directory")
			m.Kill(1)
			m.must(m.TryStart(1))
			s, err := m.Node(1).Backup(m.t.Context(), new(strings.Builder), node.BackupOptions{})
			m.must(err)
			require.EqualValues(m.t, 1+starts, s.Entries)
		})
	}
	runMovable(t, "only the log", func(m movable) {
		m.mountLate(m.log(), 0)
		m.requireGone()
		m.Kill(1)
		require.NoFileExists(m.t, filepath.Join(m.dir, "barred.json"))
		require.NoFileExists(m.t, filepath.Join(m.log(), "barred.json"))
	})
}
