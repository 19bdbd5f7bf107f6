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

// meetingTime is enough for processes to connect, elect a leader and decide.
const meetingTime = 5 * time.Second

// missed is the first step of the promotion of p4 that p3 does not see.
type missed string

const (
	missedAddition  missed = "the addition"
	missedPromotion missed = "the promotion"
	missedNothing   missed = "nothing"
)

func cutBothWays(c *nodetest.Cluster, p, q process.ID) {
	c.Cut(p, q)
	c.Cut(q, p)
}

// promoteUnseen gives the vote of p1 to p4, which p3 never meets. Afterwards only p2 and p4 run.
func promoteUnseen(t *testing.T, c *nodetest.Cluster, step missed) {
	t.Helper()
	c.AwaitDelivered(c.Broadcast(2, []byte("first")))
	cutBothWays(c, 3, 4)
	if step == missedAddition {
		c.Stop(3)
	}
	edit := adding([]process.ID{4})
	edit.Learn = []process.ID{1}
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	_, err := c.Node(2).Edit(ctx, edit)
	require.ErrorIs(t, err, context.DeadlineExceeded, "the edit waits for p4")
	if step == missedPromotion {
		c.Stop(3)
	}
	c.Start(4)
	<-time.After(meetingTime)
	c.AwaitDelivered(c.Broadcast(2, []byte("promoted")))
	if step == missedNothing {
		c.Stop(3)
	}
	c.Stop(1)
}

// emptyAVoter lets p2 and p4 decide a message, and p4 forget it. Then p3 meets the empty p4, and only later
// hears of the promotion from p1, which lacks the message. So p3 and p4 look like a quorum.
func emptyAVoter(t *testing.T, variant string, step missed) {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{Variant: variant, Spares: 2})
	promoteUnseen(t, c, step)
	acknowledged := c.Broadcast(2, []byte("acknowledged"))
	c.Kill(2, 4)
	require.NoError(t, c.Files(4).RemoveAll("p4"))
	c.Heal()
	cutBothWays(c, 1, 4)
	c.Start(3, 4)
	<-time.After(meetingTime)
	c.Start(1)

	ctx, cancel := context.WithTimeout(t.Context(), 2*meetingTime)
	defer cancel()
	at, err := c.Node(3).Broadcast(ctx, []byte("rival"))
	require.ErrorIs(t, err, context.DeadlineExceeded, "p3 has decided %v, and p2 %v", at, acknowledged)
	err = c.AwaitEnd(4)
	require.ErrorAs(t, err, new(*node.LostDirectoryError))
	require.ErrorContains(t, err, "paxon members replace 4")

	c.Start(2, 5)
	mustEdit(t, c.Node(3), adding([]process.ID{5}, 4))
	c.AwaitDelivered(acknowledged)
	kept, err := c.Node(3).Cursor(acknowledged).Next()
	require.NoError(t, err)
	require.Equal(t, "acknowledged", string(kept[0].Payload))
}

func TestAnEmptiedVoterCountsForNoQuorum(t *testing.T) {
	for _, step := range []missed{missedAddition, missedPromotion, missedNothing} {
		t.Run("p3 has missed "+string(step), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { emptyAVoter(t, "", step) })
		})
	}
}
