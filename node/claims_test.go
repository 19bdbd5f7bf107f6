package node

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

func TestAnotherPayloadUnderAUsedSequenceIsTaken(t *testing.T) {
	c := newCluster(t, 3, "paxos", nil)
	c.open()
	client, err := c.nodes[1].NewClient(c.ctx)
	require.NoError(t, err)
	sent := []string{"pay 1", "pay 2"}
	var positions []tob.Position
	for i, text := range sent {
		at, err := c.nodes[1].BroadcastAs(c.ctx, named(client, i+1, text))
		require.NoError(t, err)
		positions = append(positions, at)
	}
	for _, n := range c.nodes {
		for i, text := range sent {
			_, err := n.BroadcastAs(c.ctx, named(client, i+1, "refund"))
			require.ErrorIs(t, err, ErrTaken)
			at, err := n.BroadcastAs(c.ctx, named(client, i+1, text))
			require.NoError(t, err)
			require.Equal(t, positions[i], at)
		}
	}
	require.Equal(t, sent, payloads(c.requireSame(2)))
}

func named(c tob.Client, sequence int, payload string) tob.Broadcast {
	return tob.Broadcast{Client: c, Sequence: uint64(sequence), Payload: []byte(payload)}
}

// Both payloads wait at one process, for the message before them.
func TestOnlyOneOfTwoWaitingPayloadsIsDelivered(t *testing.T) {
	c := newCluster(t, 1, "paxos", nil)
	c.open()
	n := c.nodes[1]
	client, err := n.NewClient(c.ctx)
	require.NoError(t, err)
	outcomes := make(chan tob.Status, 3)
	sent := []tob.Broadcast{named(client, 2, "b"), named(client, 2, "rival"), named(client, 1, "a")}
	for _, m := range sent {
		require.NoError(t, n.Submit(c.ctx, m, func(o tob.Outcome) { outcomes <- o.Status }))
	}
	got := []tob.Status{<-outcomes, <-outcomes, <-outcomes}
	require.Equal(t, []tob.Status{tob.Delivered, tob.Delivered, tob.Taken}, got)
	require.Equal(t, []string{"a", "b"}, payloads(c.requireSame(2)))
}

func TestARetryAfterATruncation(t *testing.T) {
	c := newCluster(t, 1, "paxos", func(c *Config) { c.Options.Limits.CheckpointBatches = 1 })
	c.open()
	n := c.nodes[1]
	client, err := n.NewClient(c.ctx)
	require.NoError(t, err)
	_, err = n.BroadcastAs(c.ctx, named(client, 1, "a"))
	require.NoError(t, err)
	last, err := n.BroadcastAs(c.ctx, named(client, 2, "b"))
	require.NoError(t, err)
	for first, _ := n.Bounds(); first <= last.Instance; {
		c.broadcast(1, "more") // A checkpoint must pass the message first.
		first, err = n.Truncate(c.ctx, last.Instance+1)
		require.NoError(t, err)
	}
	at, err := n.BroadcastAs(c.ctx, named(client, 2, "b"))
	require.NoError(t, err)
	require.Equal(t, last, at)
	_, err = n.BroadcastAs(c.ctx, named(client, 2, "other"))
	require.ErrorIs(t, err, ErrTaken)
	_, err = n.BroadcastAs(c.ctx, named(client, 1, "a"))
	require.ErrorIs(t, err, ErrForgotten)
}

// The lookups cannot read, as on a disk that is slow.
func TestLookupsKeepNoOtherSenderWaiting(t *testing.T) {
	const pending = 4
	c := newCluster(t, 1, "paxos", func(c *Config) { c.Options.Limits.Pending = pending })
	c.open()
	n := c.nodes[1]
	client, err := n.NewClient(c.ctx)
	require.NoError(t, err)
	payloads := slices.Repeat([][]byte{{'a'}}, 3*pending)
	outcomes := make(chan tob.Outcome, len(payloads))
	send := func(ctx context.Context) {
		_, err := n.SubmitAllAs(ctx, client, 1, payloads, func(_, _ int, o tob.Outcome) { outcomes <- o })
		require.NoError(t, err)
	}
	await := func() (all []tob.Outcome) {
		for range payloads {
			all = append(all, <-outcomes)
		}
		return all
	}
	send(c.ctx)
	first := await()
	func() {
		n.host.Reading.Lock()
		defer n.host.Reading.Unlock()
		leaving, leave := context.WithCancel(c.ctx)
		send(Abandonable(leaving))
		leave()
		ended, end := context.WithCancel(c.ctx)
		send(ended) // Its caller still awaits the outcomes.
		end()
		c.broadcast(1, "of another sender")
	}()
	require.Equal(t, first, await())
	c.broadcast(1, "last")
	require.Empty(t, outcomes)
}
