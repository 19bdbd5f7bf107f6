package node_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

func TestACursorAtTheEndWaitsForTheNextInstance(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		c.Broadcast(1, []byte("a"))
		cursor := c.Node(1).Cursor(tob.Position{})
		_, err := cursor.Next()
		require.NoError(t, err)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		require.ErrorIs(t, cursor.Wait(ctx), context.DeadlineExceeded)
		c.Broadcast(1, []byte("b"))
		require.NoError(t, cursor.Wait(ctx))
	})
}

func TestTheFirstLeaderCountsAsAChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		c.AwaitLeader()
		require.EqualValues(t, 1, c.Node(1).LeaderChanges())
	})
}

func TestAProcessThatOnlyAcceptsKeepsNoHistory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "roles=pal.pal.a"})
		require.True(t, c.Node(1).KeepsHistory())
		require.False(t, c.Node(3).KeepsHistory())
	})
}

func TestOnlyAProcessThatRunsDialsAStream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Stream = func(from process.ID, conn net.Conn) { _, _ = fmt.Fprint(conn, from) }
		}})
		n := c.Node(1)
		conn, err := n.Dial(t.Context(), 2)
		require.NoError(t, err)
		defer conn.Close()
		answer, err := io.ReadAll(conn)
		require.NoError(t, err)
		require.Equal(t, "p1", string(answer))
		c.Stop(1)
		_, err = n.Dial(t.Context(), 2)
		require.ErrorIs(t, err, node.ErrClosed)
	})
}

func TestRetainBytesCountTheHistoryFromBeforeTheStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var retain int64
		c := nodetest.New(t, nodetest.Config{Processes: 1, Configure: func(_ process.ID, c *node.Config) {
			c.RetainBytes, c.Options.Limits.CheckpointBatches = retain, 1
		}})
		for range 10 {
			c.Broadcast(1, make([]byte, 1000))
		}
		c.Stop(1)
		retain = 3000
		c.Start(1)
		synctest.Wait()
		c.Broadcast(1, nil)
		synctest.Wait()
		first, _ := c.Node(1).Bounds()
		require.Greater(t, first, register.Instance(1))
	})
}

func TestALeaderWaitsForNoDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Timeouts.Failover = "doubt"
		}})
		c.Broadcast(2, []byte("first"))
		<-time.After(time.Second) // The followers learn the leader's distance, and can doubt it.
		leader, changes := c.Node(2).Leader(), c.Node(2).LeaderChanges()
		require.EqualValues(t, 1, leader)
		c.StallDisk(leader)
		for range 100 {
			c.Broadcast(2, []byte("more"))
			<-time.After(10 * time.Millisecond)
		}
		require.Equal(t, changes, c.Node(2).LeaderChanges())
	})
}
