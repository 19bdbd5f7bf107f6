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

		synctest.Wait() // Edit returns before the event loop has dropped the request.
		c.Start(4)
		<-time.After(meetingTime)
		now, err := c.Node(3).Configuration(t.Context())
		require.NoError(t, err)
		require.Equal(t, []process.ID{2}, now.Auxiliaries, "the edit has ended")
		require.Equal(t, []process.ID{4}, mustEdit(t, c.Node(3), replacement).Auxiliaries)
	})
}

// A newcomer accepts a process that its peers lack only if that one knows a later configuration.
func TestANewAuxiliaryMustListTheEditorOnlyForTheFirstEdit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		listOnlyP1 := func(id process.ID, c *node.Config) {
			if id == 4 {
				c.Peers = map[process.ID]string{1: nodetest.Address(1), 4: nodetest.Address(4)}
			}
		}
		c := nodetest.New(t, nodetest.Config{Variant: "cheap+fall+spring", Spares: 2, Configure: listOnlyP1})
		c.Start(4, 5)
		replaceAtP3 := func() error {
			ctx, cancel := context.WithTimeout(t.Context(), longWait)
			defer cancel()
			_, err := c.Node(3).Edit(ctx, adding([]process.ID{4}, 2))
			return err
		}
		require.ErrorContains(t, replaceAtP3(), "with p3 among its peers")
		mustEdit(t, c.Node(1), adding([]process.ID{5}))
		require.NoError(t, replaceAtP3())
	})
}

// p1, p2 and p4 decide a message, and p4 forgets it. p3 and p5 have never met p4, and look like a quorum with
// it. They know only the configuration that has added p4.
func TestAnEmptiedAuxiliaryCountsForNoQuorum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "cheap+fall+spring", Spares: 2})
		cutBothWays(c, 3, 4)
		cutBothWays(c, 5, 4)
		c.Start(4, 5)
		mustEdit(t, c.Node(1), adding([]process.ID{5}))
		mustEdit(t, c.Node(1), adding([]process.ID{4}))
		c.AwaitDelivered(c.Broadcast(1, []byte("all know the edit")), 3, 5)
		<-time.After(meetingTime)
		c.Stop(3, 5)
		acknowledged := c.Broadcast(1, []byte("acknowledged"))
		c.Kill(1, 2, 4)
		require.NoError(t, c.Files(4).RemoveAll("p4"))
		c.Heal()
		c.Start(3, 4, 5)

		ctx, cancel := context.WithTimeout(t.Context(), meetingTime)
		defer cancel()
		_, err := c.Node(3).Broadcast(ctx, []byte("astray"))
		require.Error(t, err)
		require.ErrorContains(t, c.AwaitEnd(4), "directory")
		c.Start(1, 2)
		c.AwaitDelivered(acknowledged, 3)
		require.Equal(t, "acknowledged", payloadsOf(t, c.Node(3), acknowledged)[acknowledged])
	})
}
