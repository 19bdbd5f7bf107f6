package node_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/link"
	"paxon/node/nodetest"
	"paxon/process"
)

func TestIdleRegistersNoticeSilenceAndItsEnd(t *testing.T) {
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		// A sweep asks the slower peer twice. So p1 sends p2 the most: two COMPARE and two SUMS each 10 s.
		c.Delay(1, 2, time.Millisecond)
		<-time.After(time.Second / 2) // No heartbeat falls on an end of the minute.
		before := c.status(1)
		<-time.After(time.Minute)
		after := c.status(1)
		require.Empty(t, after.Silent)
		require.Equal(t, before.Storage.Forces, after.Storage.Forces)
		const heartbeats, sweeps = 60, 6
		sent := after.Links.Peers[2].PacketsSent - before.Links.Peers[2].PacketsSent
		require.EqualValues(t, heartbeats+4*sweeps, sent)

		c.Isolate(3)
		c.settle()
		require.True(t, c.status(1).Links.Peers[3].Connected)
		require.Contains(t, c.status(1).Silent, process.ID(3))
		require.NoError(t, c.at[1].Ready(t.Context()))
		require.ErrorContains(t, c.at[3].Ready(t.Context()), "no quorum")
		c.Heal()
		c.settle()
		require.NoError(t, c.at[3].Ready(t.Context()))
	})
}

func TestRegistersStayReadyBehindALongValue(t *testing.T) {
	thin := nodetest.Config{Bandwidth: func(process.ID) (up, down int64) { return 128e3, 128e3 }}
	withRegisters(t, thin, func(t *testing.T, c *keyed) {
		t.Helper()
		answer, seconds := make(chan error, 1), 0
		go func() { answer <- c.set(1, 256<<10, time.Minute) }()
		for ; len(answer) == 0; seconds++ {
			<-time.After(time.Second)
			for id, r := range c.at {
				require.NoError(t, r.Ready(t.Context()))
				require.Empty(t, c.status(id).Silent)
			}
		}
		require.NoError(t, <-answer)
		require.Greater(t, seconds, 20)
	})
}

// brittle ends each dialled connection at a long write, as the links do once that is lost.
type brittle struct {
	link.Network
	net.Conn
	mended *atomic.Bool
}

func (b brittle) Dial(ctx context.Context, at string) (_ net.Conn, err error) {
	b.Conn, err = b.Network.Dial(ctx, at)
	return b, err
}

func (b brittle) Write(p []byte) (int, error) {
	if len(p) > 1500 && !b.mended.Load() {
		<-time.After(2500 * time.Millisecond)
		_ = b.Close() // The write fails then.
	}
	return b.Conn.Write(p)
}

func TestRegistersAreNotReadyWhileLongPacketsAreLost(t *testing.T) {
	var mended atomic.Bool
	lossy := nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
		c.Network = brittle{Network: c.Network, mended: &mended}
	}}
	withRegisters(t, lossy, func(t *testing.T, c *keyed) {
		t.Helper()
		defer c.settle() // After a failure, a write that waits would block the end of the cluster.
		defer mended.Store(true)
		require.ErrorIs(t, c.set(1, 4000, 15*time.Second), context.DeadlineExceeded)
		for range 10 {
			<-time.After(time.Second)
			require.Error(t, c.at[1].Ready(t.Context()))
		}
		mended.Store(true)
		c.settle()
		require.NoError(t, c.at[1].Ready(t.Context()))
	})
}
