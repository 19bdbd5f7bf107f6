//go:build long

package node_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

func TestCheapClusterIsEditedAndDemotes(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Variant: "cheap+fall+spring", Spares: 2})
	members := func(at process.ID, want ...process.ID) {
		c.Eventually(func() error {
			now, err := c.Node(at).Configuration(t.Context())
			if err == nil && !slices.Equal(now.Members, want) {
				return fmt.Errorf("%v", now)
			}
			return err
		})
	}
	c.Broadcast(2, []byte("at the auxiliary"))
	_, err := c.Node(1).Edit(t.Context(), adding([]process.ID{4}, 3))
	require.ErrorAs(t, err, new(*tob.EditError))

	c.Start(4, 5)
	require.Equal(t, []process.ID{4}, mustEdit(t, c.Node(1), adding([]process.ID{4}, 2)).Auxiliaries)
	require.ErrorIs(t, c.AwaitEnd(2), node.ErrRemoved)
	mustEdit(t, c.Node(4), adding([]process.ID{4, 5}, 3))
	c.PowerFailure(4) // It has reported a floor that it has never stored.
	c.Start(4)

	c.Stop(1)
	members(4, 5)
	last := c.Broadcast(4, []byte("without p1"))
	c.Start(1)
	members(5, 1, 5)
	c.AwaitDelivered(last, 1)
	_, err = c.Node(4).Cursor(tob.Position{}).Next()
	require.ErrorAs(t, err, new(*node.NotLearnerError))
}

func TestCheapLeaderSendsHalfTheBytes(t *testing.T) {
	usual, usualFsyncs := leaderWork(t, "fall+spring")
	cheap, cheapFsyncs := leaderWork(t, "cheap+fall+spring")
	t.Logf("the leader sends %d bytes with fall+spring, and %d with cheap; p2 fsyncs %d and %d times",
		usual, cheap, usualFsyncs, cheapFsyncs)
	require.InDelta(t, 0.5, float64(cheap)/float64(usual), 0.1)
	require.Zero(t, cheapFsyncs)
}
