package node_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node/nodetest"
)

// These tests hold the cost of a durable history. Those of node/backup hold its bound.

func fsyncsOfTheFirst(t *testing.T, c *nodetest.Cluster) uint64 {
	t.Helper()
	s, err := c.Node(1).Status(t.Context())
	require.NoError(t, err)
	return s.Storage.Forces
}

func TestTheLastDeliveryCostsOneFsyncAndThenNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		c.AwaitDelivered(c.Broadcast(1, []byte("m")))
		synctest.Wait()
		before := fsyncsOfTheFirst(t, c)
		require.NoError(t, wait.For(t.Context(), time.Second))
		require.Equal(t, before+1, fsyncsOfTheFirst(t, c))
		require.NoError(t, wait.For(t.Context(), markTime)) // The process stores the last marks of its peers.
		written := c.Written(1)
		require.NoError(t, wait.For(t.Context(), time.Minute))
		require.Equal(t, before+1, fsyncsOfTheFirst(t, c))
		require.Equal(t, written, c.Written(1))
	})
}

func TestAProcessThatKeepsVotingPaysNoFsyncForItsHistory(t *testing.T) {
	for _, load := range []struct{ fsync, pause time.Duration }{
		{0, 300 * time.Millisecond},
		{40 * time.Millisecond, 0},
		{2001 * time.Millisecond, 0}, // No tick falls between two of these fsyncs, when the disk is idle.
	} {
		synctest.Test(t, func(t *testing.T) {
			const messages = 40
			c := nodetest.New(t, nodetest.Config{Processes: 1})
			for range 20 { // In the first window, each instance needs a READ too.
				c.Broadcast(1, []byte("first"))
			}
			c.DelayFsyncs(1, load.fsync, 1)
			before := fsyncsOfTheFirst(t, c)
			for range messages {
				require.NoError(t, wait.For(t.Context(), load.pause))
				c.Broadcast(1, []byte("m"))
			}
			require.EqualValues(t, messages, fsyncsOfTheFirst(t, c)-before, "%+v", load)
		})
	}
}

func TestWinterDecidesWhileTheFsyncOfItsHistoryHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "winter+fall"})
		c.Broadcast(1, []byte("first"))
		for _, p := range c.Processes() {
			c.DelayFsyncs(p, time.Minute, 1)
		}
		for range 50 {
			require.NoError(t, wait.For(t.Context(), 200*time.Millisecond))
			begun := time.Now()
			c.Broadcast(1, []byte("m"))
			require.Zero(t, time.Since(begun), "virtual time")
		}
		for _, p := range c.Processes() {
			c.DelayFsyncs(p, 0, 1)
		}
	})
}
