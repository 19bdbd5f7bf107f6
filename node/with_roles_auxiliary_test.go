package node_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

func TestANewAuxiliaryIsAddedOnceItRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "cheap+fall+spring", Spares: 1})
		replacement := adding([]process.ID{4}, 2)
		ctx, cancel := context.WithTimeout(t.Context(), meetingTime)
		defer cancel()
		_, err := c.Node(3).Edit(ctx, replacement)
		require.ErrorAs(t, err, new(*node.WaitError))
		require.ErrorContains(t, err, "the auxiliary p4 to run at "+nodetest.Address(4))

		c.Start(4)
		<-time.After(meetingTime)
		now, err := c.Node(3).Configuration(t.Context())
		require.NoError(t, err)
		require.Equal(t, []process.ID{2}, now.Auxiliaries, "the edit has ended")
		require.Equal(t, []process.ID{4}, mustEdit(t, c.Node(3), replacement).Auxiliaries)
	})
}

// p1 and p4 decide a message, and p4 forgets it. p3 has never met p4, and the two look like a quorum.
func TestAnEmptiedAuxiliaryCountsForNoQuorum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "cheap+fall+spring", Spares: 1})
		cutBothWays(c, 3, 4)
		c.Start(4)
		mustEdit(t, c.Node(1), adding([]process.ID{4}, 2))
		c.AwaitDelivered(c.Broadcast(1, []byte("p3 knows the edit")), 3)
		<-time.After(meetingTime)
		c.Stop(3)
		acknowledged := c.Broadcast(1, []byte("acknowledged"))
		c.Kill(1, 4)
		require.NoError(t, c.Files(4).RemoveAll("p4"))
		c.Heal()
		c.Start(3, 4)

		ctx, cancel := context.WithTimeout(t.Context(), meetingTime)
		defer cancel()
		_, err := c.Node(3).Broadcast(ctx, []byte("astray"))
		require.Error(t, err)
		require.ErrorContains(t, c.AwaitEnd(4), "directory")
		c.Start(1)
		c.AwaitDelivered(acknowledged, 3)
		require.Equal(t, "acknowledged", payloadsOf(t, c.Node(3), acknowledged)[acknowledged])
	})
}
