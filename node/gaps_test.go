package node_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

const gapRoom = 8

// withLittleRoom runs a test at the leader and at a follower, by the clock of synctest.
func withLittleRoom(t *testing.T, test func(t *testing.T, n *node.Node, c tob.Client)) {
	t.Helper()
	for _, at := range []process.ID{1, 2} {
		synctest.Test(t, func(t *testing.T) {
			cluster := nodetest.New(t, nodetest.Config{
				Processes: 2, Configure: func(_ process.ID, c *node.Config) { c.Limits.Pending = gapRoom },
			})
			cluster.AwaitLeader()
			c, err := cluster.Node(at).NewClient(t.Context())
			require.NoError(t, err)
			test(t, cluster.Node(at), c)
		})
	}
}

func pendingAt(t *testing.T, n *node.Node) int {
	t.Helper()
	s, err := n.Status(t.Context())
	require.NoError(t, err)
	return s.Pending
}

func TestMessagesBehindAGapEnd(t *testing.T) {
	withLittleRoom(t, func(t *testing.T, n *node.Node, c tob.Client) {
		t.Helper()
		ended := make(chan tob.Outcome, 1)
		m := tob.Broadcast{Client: c, Sequence: 2}
		require.NoError(t, n.Submit(t.Context(), m, func(o tob.Outcome) { ended <- o }))
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := n.BroadcastAs(ctx, tob.Broadcast{Client: c, Sequence: 3})
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.Equal(t, 2, pendingAt(t, n), "a short gap does no harm")
		require.Equal(t, tob.Full, (<-ended).Status)
		require.Zero(t, pendingAt(t, n))
	})
}

func TestSendersBehindGapsLeaveOthersRoom(t *testing.T) {
	withLittleRoom(t, func(t *testing.T, n *node.Node, _ tob.Client) {
		t.Helper()
		var full atomic.Int64
		for range 50 {
			c, err := n.NewClient(t.Context())
			require.NoError(t, err)
			go func() {
				_, _ = n.SubmitAllAs(t.Context(), c, 2, slices.Repeat([][]byte{nil}, 2*gapRoom),
					func(_, count int, _ tob.Outcome) { full.Add(int64(count)) })
			}()
		}
		synctest.Wait()
		require.Equal(t, gapRoom, pendingAt(t, n))
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		for range 20 {
			_, err := n.Broadcast(ctx, nil)
			require.NoError(t, err)
		}
		require.Positive(t, full.Load())
	})
}

// The later messages take all room, long before the first one comes.
func TestCallersOutOfOrderAreAllDelivered(t *testing.T) {
	withLittleRoom(t, func(t *testing.T, n *node.Node, c tob.Client) {
		t.Helper()
		const count = 3 * gapRoom
		ended := make(chan error)
		for s := uint64(count); s > 0; s-- {
			go func() {
				_, err := n.BroadcastAs(t.Context(), tob.Broadcast{Client: c, Sequence: s})
				ended <- err
			}()
			<-time.After(time.Second) // By the clock of the bubble.
		}
		for range count {
			assert.NoError(t, <-ended)
		}
	})
}
