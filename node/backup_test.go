package node_test

import (
	"bytes"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/tob"
)

// continued restores a backup, and returns the cluster on it with the payloads of its first deliveries.
func continued(t *testing.T, from []byte, count int) (*nodetest.Cluster, []string) {
	t.Helper()
	var name string
	_, err := backup.Read(t.Context(), bytes.NewReader(from), func(b *backup.Reader) error {
		name = b.Header().Name("second")
		return nil
	})
	require.NoError(t, err)
	c := nodetest.New(t, nodetest.Config{Processes: 1, Open: func(config node.Config) (*node.Node, error) {
		_, err := node.Restore(t.Context(), config, bytes.NewReader(from))
		require.ErrorAs(t, err, new(*backup.NameError))
		config.Cluster = name
		_, err = node.Restore(t.Context(), config, bytes.NewReader(from))
		require.NoError(t, err)
		return node.Open(config)
	}})
	c.Broadcast(1, []byte("new"))
	var payloads []string
	for d, err := range c.Node(1).Deliveries(t.Context(), tob.Position{}) {
		require.NoError(t, err)
		if payloads = append(payloads, string(d.Payload)); len(payloads) == count {
			break
		}
	}
	return c, payloads
}

func TestARestoredClusterContinuesItsBackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		c.Broadcast(1, []byte("a"))
		_, err := c.Node(1).Backup(t.Context(), io.Discard, node.BackupOptions{Stale: true})
		require.NoError(t, err)
		c.Broadcast(1, []byte("b"))
		var b bytes.Buffer
		_, err = c.Node(1).Backup(t.Context(), &b, node.BackupOptions{})
		require.NoError(t, err)
		_, full := io.Pipe()
		require.NoError(t, full.Close())
		_, err = c.Node(1).Backup(t.Context(), full, node.BackupOptions{})
		require.ErrorIs(t, err, io.ErrClosedPipe)

		// Two clients of one name would lose each other's messages as duplicates.
		numbers := map[uint64]bool{}
		for range 2 {
			second, payloads := continued(t, b.Bytes(), 3)
			require.Equal(t, []string{"a", "b", "new"}, payloads)
			client, err := second.Node(1).NewClient(t.Context())
			require.NoError(t, err)
			numbers[client.Number] = true
		}
		require.Len(t, numbers, 2)
	})
}

// After a power failure, only the copies of the registers have the last messages.
func TestASurvivorHasEveryAcknowledgedMessage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		c.Broadcast(1, []byte("a"))
		at := c.Broadcast(1, []byte("b"))
		c.PowerFailure(1)
		s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
		require.NoError(t, err)
		defer s.Close()
		require.Equal(t, at.Instance+1, s.Next)
		require.Less(t, s.Decided, s.Next)
		var b bytes.Buffer
		_, err = s.Backup(t.Context(), &b)
		require.NoError(t, err)
		_, payloads := continued(t, b.Bytes(), 3)
		require.Equal(t, []string{"a", "b", "new"}, payloads)
	})
}

// No copy holds an instance that its owner has skipped. Here p2 and p3 skip between any two messages.
func TestASurvivorGoesOnBehindSkippedInstances(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "mencius"})
		// A first leader revokes the instances of a process that it has not heard yet.
		require.NoError(t, wait.For(t.Context(), time.Second))
		c.Broadcast(1, []byte("a"))
		c.Broadcast(1, []byte("b"))
		at := c.Broadcast(1, []byte("c"))
		synctest.Wait() // The copy of p1 need not be in the quorum.
		c.PowerFailure(1)
		s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
		require.NoError(t, err)
		defer s.Close()
		require.Less(t, s.Decided, at.Instance-1)
		require.Equal(t, at.Instance+1, s.Next)
		var b bytes.Buffer
		_, err = s.Backup(t.Context(), &b)
		require.NoError(t, err)
		_, payloads := continued(t, b.Bytes(), 4)
		require.Equal(t, []string{"a", "b", "c", "new"}, payloads)
	})
}

// The registers still have the instances since the last checkpoint.
func TestASurvivorRepeatsNoInstanceOfItsHistory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		at := c.Broadcast(1, []byte("a"))
		c.Stop(1)
		s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
		require.NoError(t, err)
		defer s.Close()
		require.Equal(t, at.Instance+1, s.Decided)
		require.Equal(t, s.Decided, s.Next)
	})
}
