package node_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// markTime covers a heartbeat with a mark, and the time until a peer stores that.
const markTime = 3 * time.Second

// keepDirectory copies the directory of a process, which may be running. The result puts the copy back.
func keepDirectory(t *testing.T, c *nodetest.Cluster, id process.ID, files vfs.FS) (putBack func()) {
	t.Helper()
	synctest.Wait()
	dir, copied := id.String(), vfs.NewMem()
	_, err := vfs.Clone(files, copied, dir, dir)
	require.NoError(t, err)
	return func() {
		require.NoError(t, c.Files(id).RemoveAll(dir))
		_, err := vfs.Clone(copied, c.Files(id), dir, dir)
		require.NoError(t, err)
	}
}

// proveSnapshot starts a process on a snapshot from before its last vote, until a peer has stopped it.
func proveSnapshot(t *testing.T, c *nodetest.Cluster, id process.ID) {
	t.Helper()
	putBack := keepDirectory(t, c, id, c.Node(id).Config().Storage.FS)
	c.Broadcast(id, []byte("precious"))
	<-time.After(markTime)
	c.Kill(id)
	putBack()
	c.Start(id)
	require.ErrorContains(t, c.AwaitEnd(id), "an older copy of its directory")
}

func requireOut(t *testing.T, n *node.Node, words string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	_, err := n.Broadcast(ctx, []byte("refused"))
	require.Error(t, err)
	require.ErrorContains(t, n.Ready(t.Context()), words)
}

// Copies of both directories serve a rehearsal. Later the copy of p1 reaches the true p2.
func TestTheTruePeerClearsAFalseAccusation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 2})
		c.Broadcast(1, []byte("old"))
		c.Stop()
		first, second := keepDirectory(t, c, 1, c.Files(1)), keepDirectory(t, c, 2, c.Files(2))
		c.Start()
		c.Broadcast(1, []byte("rehearsed"))
		c.Stop()
		rehearsed := keepDirectory(t, c, 1, c.Files(1))
		first()
		second()
		c.Start()
		c.Broadcast(1, []byte("precious"))
		c.Stop(1)
		right := keepDirectory(t, c, 1, c.Files(1))

		rehearsed()
		<-time.After(time.Minute) // From now on p2 dials seldom, so the copy is the first to greet.
		c.Start(1)
		require.ErrorAs(t, c.AwaitEnd(2), new(*node.LostDirectoryError))
		c.Kill(1)
		c.Start(2)
		requireOut(t, c.Node(2), "p2 stays out until p1 has checked")

		right()
		c.Start(1)
		c.Broadcast(2, []byte("afterwards"))
		c.Stop()
		c.Start(2)
		require.ErrorIs(t, c.Node(2).Ready(t.Context()), node.ErrNoLeader, "the accusation is gone for good")
	})
}

func TestAnAccuserWithoutItsStartsClearsNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 2})
		c.Broadcast(1, []byte("old"))
		proveSnapshot(t, c, 2)
		c.Stop(1)
		require.NoError(t, c.Files(1).Remove("p1/starts.json"))
		c.Start(1, 2)
		requireOut(t, c.Node(2), "p2 stays out until p1 has checked")
	})
}

// The learner p2 is the accuser of the only member.
func TestAProvedCopyIsNoQuorumByItself(t *testing.T) {
	for _, variant := range []string{"fall+spring", "paxos", "summer"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := nodetest.New(t, nodetest.Config{Processes: 1, Spares: 1, Variant: variant})
				c.Start(2)
				learner := map[process.ID]string{2: nodetest.Address(2)}
				_, err := c.Node(1).Edit(t.Context(), node.Edit{Learn: []process.ID{2}, Addresses: learner})
				require.NoError(t, err)
				c.Broadcast(2, []byte("old"))
				proveSnapshot(t, c, 1)
				c.Stop(2)
				c.Start(1)
				requireOut(t, c.Node(1), "p1 stays out until p2 has checked")
			})
		})
	}
}

// In shared memory a process needs no message to decide.
func TestAProvedCopyDecidesNothingInSharedMemory(t *testing.T) {
	for _, variant := range []string{"grant", "summer"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, _ := inSharedMemory(t, variant, nil)
				c.Stop(1)
				putBack := keepDirectory(t, c, 1, c.Files(1))
				c.Start(1)
				c.Broadcast(1, []byte("precious"))
				<-time.After(markTime)
				c.Stop(1)
				putBack()
				c.Start(1)
				require.ErrorAs(t, c.AwaitEnd(1), new(*node.LostDirectoryError))
				c.Stop()
				c.Start(1)
				requireOut(t, c.Node(1), "p1 stays out until")
			})
		})
	}
}

// The accuser is killed before its regular look at the directory, which stores the marks.
func TestAProofOutlastsACrashOfTheAccuser(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 2})
		c.Broadcast(1, []byte("old"))
		<-time.After(2 * markTime)
		c.Stop(1)
		c.Start(1) // Its looks come each 2 s from now on.
		c.Broadcast(1, []byte("again"))
		putBack := keepDirectory(t, c, 2, c.Node(2).Config().Storage.FS)
		c.Broadcast(1, []byte("precious"))
		<-time.After(300 * time.Millisecond)
		c.Kill(2)
		putBack()
		for range 2 {
			c.Start(2)
			require.ErrorContains(t, c.AwaitEnd(2), "an older copy of its directory")
			synctest.Wait()
			c.PowerFailure(1)
			c.Start(1)
		}
	})
}

// Without fsync, a crash of the machine may take any part of the log, as a snapshot does.
func TestAProcessWithoutFsyncTellsNoMarks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Storage.Unforced = true
		}})
		c.Broadcast(3, []byte("old"))
		putBack := keepDirectory(t, c, 3, c.Node(3).Config().Storage.FS)
		c.Broadcast(3, []byte("new"))
		<-time.After(markTime)
		c.Kill(3)
		putBack()
		c.Start(3)
		c.Broadcast(3, []byte("afterwards"))
	})
}
