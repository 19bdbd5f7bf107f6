package machine_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
	"paxon/process"
)

// copySnapshot copies the only snapshot file of a folder into another, and returns the new path.
func copySnapshot(t *testing.T, from vfs.FS, source string, to vfs.FS, target string) string {
	t.Helper()
	names, err := from.List(source)
	require.NoError(t, err)
	for _, name := range names {
		if strings.HasSuffix(name, ".image") {
			require.NoError(t, to.MkdirAll(target, 0o700))
			require.NoError(t, vfs.CopyAcrossFS(from, source+"/"+name, to, target+"/"+name))
			return target + "/" + name
		}
	}
	require.FailNow(t, "no snapshot", source)
	return ""
}

func TestASnapshotOfAnotherClusterOfTheSameNameIsRefused(t *testing.T) {
	saved := vfs.NewMem()
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		for i := range 20 {
			c.do(c.at[1], "staging", i+1)
		}
		c.truncate(1)
		c.Stop(1)
		copySnapshot(c.t, c.Files(1), "p1/machine", saved, "saved")
	})
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[1], "real", 1)
		c.agree(map[string]int{"real": 1})
		for _, id := range []process.ID{1, 2} { // The writer had the number 1.
			c.Stop(id)
			path := copySnapshot(c.t, saved, "saved", c.Files(id), id.String()+"/machine")
			require.ErrorContains(c.t, c.TryStart(id), "another cluster of the same name")
			require.NoError(c.t, c.Files(id).Remove(path))
			c.Start(id)
			c.agree(map[string]int{"real": 1})
		}
	})
}

func TestTheSnapshotOfAPeerIsTaken(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.agree(map[string]int{"a": 1})
		c.Stop(2)
		c.do(c.at[1], "a", 2)
		c.truncate(1, 3)
		c.Stop(1)
		copySnapshot(c.t, c.Files(1), "p1/machine", c.Files(2), "p2/machine")
		c.Start(1, 2)
		c.agree(map[string]int{"a": 2})
		require.Zero(c.t, c.status(2).Fetched)
	})
}

// Founders that begin on different files refuse each other.
func TestBackupsOfEqualStatesAreEqual(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.truncate(1, 2)
		c.Stop(2)
		c.Start(2)
		c.agree(map[string]int{"a": 1})
		var files [3]bytes.Buffer
		for i, id := range c.Processes() {
			_, err := c.at[id].Backup(c.ctx, &files[i])
			require.NoError(c.t, err)
			require.Equal(c.t, files[0].Bytes(), files[i].Bytes(), id)
		}
	})
}
