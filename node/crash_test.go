package node

import (
	"errors"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/node/storage"
	"paxon/tob"
)

// full is a disk that the test can make full.
type full struct {
	mu  sync.Mutex
	now bool
}

var errNoSpace = errors.New("no space left on device")

func (f *full) fill() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.now = true
}

func (f *full) String() string { return "full" }

func (f *full) MaybeError(op errorfs.Op) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.now && op.Kind.ReadOrWrite() == errorfs.OpIsWrite {
		return errNoSpace
	}
	return nil
}

func TestAFullDiskStopsTheProcessAndNotTheOthers(t *testing.T) {
	t.Parallel()
	disk := &full{}
	c := newCluster(t, 3, "paxos", func(c *Config) {
		c.Storage.FS = vfs.NewMem()
		if c.Process == 1 {
			c.Storage.FS = errorfs.Wrap(c.Storage.FS, disk)
		}
	})
	c.open()
	c.load("a", 2, 10)
	n := c.nodes[1]
	require.NoError(t, n.Err())
	disk.fill()
	var err error
	for err == nil { // The others are a majority, and may decide before this disk fails.
		_, err = n.Broadcast(c.ctx, []byte("b"))
	}
	var failed *storage.FailedError
	require.ErrorAs(t, err, &failed)
	require.ErrorIs(t, err, errNoSpace)
	<-n.Done()
	require.ErrorIs(t, n.Err(), errNoSpace)
	require.ErrorIs(t, n.Healthy(c.ctx), errNoSpace)
	for _, err := range n.Deliveries(c.ctx, tob.Position{}) {
		require.ErrorIs(t, err, errNoSpace)
	}
	require.ErrorIs(t, n.Close(), errNoSpace)
	require.ErrorIs(t, n.Close(), errNoSpace)
	delete(c.nodes, 1)
	c.broadcast(2, "c")
}

func TestACrashStopProcessStartsOnce(t *testing.T) {
	c := newCluster(t, 1, "crash-stop", nil)
	taken := c.configs[1]
	taken.Listen = c.relays[1].Address()
	_, err := Open(taken)
	var inUse *link.ListenError
	require.ErrorAs(t, err, &inUse)
	c.open() // The start that failed for the port does not count as the only one.
	c.broadcast(1, "a")
	c.close()
	_, err = Open(c.configs[1])
	var second *storage.CrashStopError
	require.ErrorAs(t, err, &second)
}

func TestADirectoryOfAnotherProcessIsRefused(t *testing.T) {
	c := newCluster(t, 2, "paxos", nil)
	c.open(1)
	other := c.configs[2]
	other.Dir = c.configs[1].Dir
	_, err := Open(other)
	var locked *storage.LockedError
	require.ErrorAs(t, err, &locked)
	c.close(1)
	_, err = Open(other)
	var identity *storage.IdentityError
	require.ErrorAs(t, err, &identity)
	c.open(1)
}
