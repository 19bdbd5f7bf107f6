package node_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// payloadsUpTo returns what a process has delivered up to a position.
func payloadsUpTo(t *testing.T, n *node.Node, last tob.Position) (all []string) {
	t.Helper()
	for d, err := range n.Deliveries(t.Context(), tob.Position{}) {
		require.NoError(t, err)
		if all = append(all, string(d.Payload)); d.Position == last {
			break
		}
	}
	return all
}

func TestABroadcastWithoutALeaderHasNoEffect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		n := c.Node(3)
		client, err := n.NewClient(t.Context())
		require.NoError(t, err)
		paid := tob.Broadcast{Client: client, Sequence: 1, Payload: []byte("paid")}
		at, err := n.BroadcastAs(t.Context(), paid)
		require.NoError(t, err)
		c.Isolate(3)
		<-time.After(6 * time.Second)
		late := []byte("late")
		for _, m := range []tob.Broadcast{{Payload: late}, {Client: client, Sequence: 2, Payload: late}} {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			_, err := n.BroadcastAs(ctx, m)
			cancel()
			for _, want := range []error{node.ErrNotSent, node.ErrNoLeader, context.DeadlineExceeded} {
				require.ErrorIs(t, err, want)
			}
		}
		again, err := n.BroadcastAs(t.Context(), paid)
		require.NoError(t, err, "a retry needs no leader")
		require.Equal(t, at, again)
		time.AfterFunc(time.Second, c.Heal)
		last := c.Broadcast(3, []byte("patient"))
		require.Equal(t, []string{"paid", "patient"}, payloadsUpTo(t, n, last))
	})
}

// Callers give up at any moment of a cut or an election.
func TestNothingUnsentIsDelivered(t *testing.T) {
	total := 0
	for seed := range uint64(3) {
		synctest.Test(t, func(t *testing.T) {
			c, random := nodetest.New(t, nodetest.Config{}), rand.New(rand.NewPCG(seed, 0))
			var unsent []string
			for i := range 60 {
				id := process.ID(1 + random.IntN(3))
				if i%10 == 0 {
					c.Heal()
					c.Isolate(id)
				}
				ctx, cancel := context.WithTimeout(t.Context(), time.Duration(random.Int64N(1e9)))
				if _, err := c.Node(id).Broadcast(ctx, fmt.Append(nil, i)); errors.Is(err, node.ErrNotSent) {
					unsent = append(unsent, fmt.Sprint(i))
				}
				cancel()
			}
			c.Heal()
			for _, id := range c.Processes() { // Each message follows all that its process has kept.
				delivered := payloadsUpTo(t, c.Node(id), c.Broadcast(id, nil))
				for _, payload := range unsent {
					require.NotContains(t, delivered, payload, "seed %d", seed)
				}
			}
			total += len(unsent)
		})
	}
	require.Positive(t, total)
}
