//go:build long

package released_test

import (
	"context"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/smalldisk"
	"paxon/node"
	"paxon/node/released"
	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// directories returns the directory of one process of each cluster below a folder.
func directories(t *testing.T, root string) (dirs []string) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		dir := filepath.Dir(path)
		sibling := len(dirs) > 0 && filepath.Dir(dirs[len(dirs)-1]) == filepath.Dir(dir)
		if filepath.Base(path) == "identity.json" && !sibling {
			dirs = append(dirs, dir)
		}
		return err
	}))
	return dirs
}

// withRoom is the disk of a directory, with so many free bytes.
func withRoom(dir string, free int64) vfs.FS {
	return smalldisk.New(vfs.Default, dir, smalldisk.Used(vfs.Default, dir)+free)
}

// The storage of each released directory opens on a disk without a free byte, with its whole history, and
// takes a write. The other tests show that the parts understand it.
func TestEachDirectoryOpensOnAFullDisk(t *testing.T) {
	archives, err := filepath.Glob("testdata/*.tar.gz")
	require.NoError(t, err)
	require.NotEmpty(t, archives)
	for _, archive := range archives {
		name := strings.TrimSuffix(filepath.Base(archive), ".tar.gz")
		if name == "gap" || name == "saved" {
			continue // These refuse, as the next test shows.
		}
		if name == "segments" {
			continue // It has only shared memory, and no directory of a process.
		}
		t.Run(name, func(t *testing.T) {
			dirs := directories(t, released.Unpack(t, name))
			require.NotEmpty(t, dirs)
			for _, dir := range dirs {
				opensWithRoom(t, dir, 0)
			}
		})
	}
}

// The directory with a gap has too little to give up for the new index, before and after its migration. So
// it names the bytes that it lacks, and opens with those.
func TestAMigratedDirectoryNamesTheRoomThatItNeeds(t *testing.T) {
	var err error
	for _, name := range []string{"gap", "saved"} {
		dir := filepath.Join(released.Unpack(t, name), "p1")
		id := storage.Identity{Cluster: "released", Process: 1, Variant: "paxos"}
		_, err = storage.Open(dir, id, storage.Options{FS: withRoom(dir, 0)})
		require.ErrorIs(t, err, syscall.ENOSPC, name)
	}
	named := regexp.MustCompile(`free (\d+) bytes outside`).FindStringSubmatch(err.Error())
	require.NotNil(t, named, err)
	lacking, err := strconv.ParseInt(named[1], 10, 64)
	require.NoError(t, err)
	opensWithRoom(t, filepath.Join(released.Unpack(t, "saved"), "p1"), lacking)
}

func opensWithRoom(t *testing.T, dir string, free int64) {
	t.Helper()
	all := func(to *[]register.Value) func(register.Instance, register.Value) bool {
		return func(_ register.Instance, batch register.Value) bool {
			*to = append(*to, batch)
			return true
		}
	}
	var expected, found []register.Value
	stopped, err := storage.OpenStopped(dir, storage.Options{})
	require.NoError(t, err)
	first, _ := stopped.Bounds()
	require.NoError(t, stopped.Batches(first, all(&expected)))
	require.NoError(t, stopped.Close())

	s, err := storage.Open(dir, stopped.Identity, storage.Options{FS: withRoom(dir, free)})
	require.NoError(t, err, dir)
	s.History.Append(register.Value("more"), false)
	require.NoError(t, s.Close(), dir)
	s, err = storage.Open(dir, stopped.Identity, storage.Options{})
	require.NoError(t, err, dir)
	require.NoError(t, s.History.Stored(first, all(&found)))
	require.NoError(t, s.Close())
	require.Equal(t, append(expected, register.Value("more")), found, dir)
}

// A release has filled its disks. With retainBytes the cluster serves again on these, and takes more than
// they hold.
func TestAClusterThatAReleaseHasFilledComesBack(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*patience)
	defer cancel()
	dir, all := released.Unpack(t, "filled"), peers(t)
	acknowledged, err := strconv.Atoi(lines(t, filepath.Join(dir, "acknowledged"))[0])
	require.NoError(t, err)
	var nodes []*node.Node
	for id := process.ID(1); id <= processes; id++ {
		own := filepath.Join(dir, id.String())
		n, err := node.Open(node.Config{
			Cluster: "released", Process: id, Dir: own, Peers: all, Logger: quiet(), RetainBytes: 1 << 20,
			Storage: storage.Options{FS: smalldisk.New(vfs.Default, own, 24<<20)},
			// Each new leader would write the last instances again, which such small disks have no room for.
			Timeouts: node.Timeouts{Suspect: patience},
		})
		require.NoError(t, err)
		t.Cleanup(func() { _ = n.Close() })
		nodes = append(nodes, n)
	}
	message := func(i int) []byte { return fmt.Appendf(nil, "%-65536d", i) }
	at, err := nodes[0].Broadcast(ctx, []byte("more"))
	require.NoError(t, err)
	var before [][]byte
	for d, err := range nodes[0].Deliveries(ctx, tob.Position{Instance: at.Instance - 8}) {
		if require.NoError(t, err); d.Position == at {
			break
		}
		before = append(before, d.Payload)
	}
	require.Contains(t, before, message(acknowledged))
	truncated := func() bool { // The client does not outrun the heartbeats and the checkpoints.
		return !slices.ContainsFunc(nodes, func(n *node.Node) bool {
			first, next := n.Bounds()
			return next-first > 140
		})
	}
	for i := range 400 {
		require.Eventually(t, truncated, patience, time.Millisecond)
		_, err := nodes[i%processes].Broadcast(ctx, message(i))
		require.NoError(t, err)
	}
	for _, n := range nodes {
		require.NoError(t, n.Close())
	}
}
