package node_test

import (
	"context"
	"runtime"
	"testing"
	"testing/synctest"
	"weak"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/tob"
)

// cursorDeliveries is the most deliveries that Cursor.Next returns.
const cursorDeliveries = 512

// withMessages runs a test on a process that has delivered some messages in one instance.
func withMessages(t *testing.T, count int, test func(t *testing.T, n *node.Node)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		payloads := make([][]byte, count)
		for i := range payloads {
			payloads[i] = []byte("a message that is no tiny object")
		}
		last := make(chan tob.Position, count)
		done := func(_, _ int, o tob.Outcome) { last <- o.Position }
		_, err := c.Node(1).SubmitAll(t.Context(), payloads, done)
		require.NoError(t, err)
		c.AwaitDelivered(<-last)
		test(t, c.Node(1))
	})
}

func requireCollected(t *testing.T, payload weak.Pointer[byte]) {
	t.Helper()
	runtime.GC()
	require.Nil(t, payload.Value(), "the reader holds a batch")
}

func TestAReaderThatWaitsHoldsNoBatch(t *testing.T) {
	withMessages(t, 1, func(t *testing.T, n *node.Node) {
		t.Helper()
		read := make(chan weak.Pointer[byte])
		go func() {
			for d, err := range n.Deliveries(t.Context(), tob.Position{}) {
				if err == nil {
					read <- weak.Make(&d.Payload[0])
				}
			}
		}()
		payload := <-read
		synctest.Wait()
		requireCollected(t, payload)
	})
}

func TestACursorAtTheEndHoldsNoBatch(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for name, idle := range map[string]func(*node.Cursor){
		"it polls": func(c *node.Cursor) { _, _ = c.Next() },
		"it waits": func(c *node.Cursor) { _ = c.Wait(ended) },
	} {
		t.Run(name, func(t *testing.T) {
			withMessages(t, cursorDeliveries, func(t *testing.T, n *node.Node) {
				t.Helper()
				cursor := n.Cursor(tob.Position{})
				deliveries, err := cursor.Next()
				require.NoError(t, err)
				require.Len(t, deliveries, cursorDeliveries)
				payload := weak.Make(&deliveries[0].Payload[0])
				idle(cursor)
				requireCollected(t, payload)
				runtime.KeepAlive(cursor)
			})
		})
	}
}

func TestWaitKeepsTheLastSliceAndTheRestOfABatch(t *testing.T) {
	withMessages(t, cursorDeliveries+1, func(t *testing.T, n *node.Node) {
		t.Helper()
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		cursor := n.Cursor(tob.Position{})
		_, err := cursor.Next()
		require.NoError(t, err)
		require.NoError(t, cursor.Wait(ended), "one delivery is left")
		last, err := cursor.Next()
		require.NoError(t, err)
		require.ErrorIs(t, cursor.Wait(ended), context.Canceled)
		require.Len(t, last, 1)
		require.Equal(t, "a message that is no tiny object", string(last[0].Payload))
	})
}

// A program may resume at the last delivery, once Next has no more.
func TestAnEmptyNextKeepsTheLastSlice(t *testing.T) {
	withMessages(t, 1, func(t *testing.T, n *node.Node) {
		t.Helper()
		cursor := n.Cursor(tob.Position{})
		last, err := cursor.Next()
		require.NoError(t, err)
		none, err := cursor.Next()
		require.NoError(t, err)
		require.Empty(t, none)
		require.NotEmpty(t, last[0].Payload)
	})
}
