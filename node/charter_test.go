package node_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/tob"
)

// unfounded returns a cluster whose founders have never run.
func unfounded(t *testing.T, config nodetest.Config) *nodetest.Cluster {
	t.Helper()
	c := nodetest.New(t, config)
	c.Stop()
	for _, id := range c.Processes() {
		require.NoError(t, c.Files(id).RemoveAll(id.String()))
	}
	return c
}

func broadcastBriefly(t *testing.T, n *node.Node, payload string) error {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*meetingTime)
	defer cancel()
	_, err := n.Broadcast(ctx, []byte(payload))
	return err
}

// unvoted asks the directory of a stopped process.
func unvoted(t *testing.T, c *nodetest.Cluster, id process.ID) bool {
	t.Helper()
	s, err := node.OpenSurvivor(id.String(), storage.Options{FS: c.Files(id)})
	require.NoError(t, err)
	defer s.Close()
	return s.Unvoted()
}

func TestFoundersWaitForEachOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const reason = "it is not connected to p2:"
		logger, log := test.NewNullLogger()
		logs := func(_ process.ID, c *node.Config) { c.Logger = logger }
		c := unfounded(t, nodetest.Config{Configure: logs})
		c.Start(1, 3)
		require.NoError(t, c.Node(1).Submit(t.Context(), tob.Broadcast{Payload: []byte("submitted")}, nil))
		err := broadcastBriefly(t, c.Node(1), "refused")
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.ErrorContains(t, err, reason)
		require.ErrorContains(t, c.Node(1).Ready(t.Context()), reason)
		require.NoError(t, c.Node(1).Healthy(t.Context()))
		says := func(e *logrus.Entry) bool { return strings.Contains(e.Message, reason) }
		require.True(t, slices.ContainsFunc(log.AllEntries(), says))
		c.Stop(3)
		require.True(t, unvoted(t, c, 3))

		c.Start(2, 3)
		last := c.Broadcast(1, []byte("last"))
		var delivered []string
		for d, err := range c.Node(1).Deliveries(t.Context(), tob.Position{}) {
			require.NoError(t, err)
			if delivered = append(delivered, string(d.Payload)); d.Position == last {
				break
			}
		}
		require.Equal(t, []string{"submitted", "last"}, delivered)
		require.NoError(t, c.Node(3).AwaitFounding(t.Context()))
		c.Stop(3)
		require.False(t, unvoted(t, c, 3))
	})
}

func TestFoundersTakeACorrectedListUntilTheyHaveFounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		shortened := false
		c := unfounded(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			if shortened {
				delete(c.Peers, 3)
			}
		}})
		c.Start(1, 2)
		require.Error(t, broadcastBriefly(t, c.Node(1), "early"))
		c.Stop()
		shortened = true
		c.Start(1, 2)
		c.Broadcast(1, []byte("by two"))
		c.Stop()

		shortened = false
		require.ErrorAs(t, c.TryStart(1), new(*storage.AgreedError))
		require.NoError(t, c.Files(1).Remove("p1/agreed.json"))
		require.ErrorAs(t, c.TryStart(1), new(*storage.AgreedError), "the charter has the founders too")
	})
}

// These variants have a vote only in the first start.
func TestAStartThatHasOnlyWaitedCostsNoVote(t *testing.T) {
	for _, variant := range []string{"winter", "crash-stop"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				shortened := false
				shorten := func(_ process.ID, c *node.Config) {
					if shortened {
						delete(c.Peers, 3)
					}
				}
				c := unfounded(t, nodetest.Config{Variant: variant, Configure: shorten})
				c.Start(1, 2)
				require.Error(t, broadcastBriefly(t, c.Node(1), "early"))
				c.Kill(1)
				c.Stop(2)
				shortened = true
				c.Start(1, 2)
				require.NoError(t, broadcastBriefly(t, c.Node(1), "by two"))
			})
		})
	}
}

func TestACrashStopFounderThatHasWaitedHasNeverVoted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := unfounded(t, nodetest.Config{Variant: "crash-stop"})
		c.Start(1)
		c.Stop(1)
		require.True(t, unvoted(t, c, 1))
		c.Start(1, 2, 3)
		c.Broadcast(1, []byte("voted"))
		c.Stop(1)
		_, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
		require.ErrorContains(t, err, "is of a crash-stop process")
		require.ErrorAs(t, c.TryStart(1), new(*storage.CrashStopError))
	})
}

// The directory of p1 is as an earlier release leaves it, if p3 has never started.
func TestALateFounderOfAnExistingClusterIsToldToKeepItsPeers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		c.Stop()
		for _, name := range []string{"p1/charter.json", "p1/peers.json", "p1/starts.json"} {
			require.NoError(t, c.Files(1).Remove(name))
		}
		require.NoError(t, c.Files(3).RemoveAll("p3"))
		c.Start(3)
		require.ErrorContains(t, c.Node(3).Ready(t.Context()), "if the cluster has never served, list only")
		c.Start(1)
		<-time.After(meetingTime)
		err := c.Node(3).Ready(t.Context())
		require.ErrorContains(t, err, "it is not connected to p2:")
		require.ErrorContains(t, err, "start the missing founders, or replace p3")
		require.NotContains(t, err.Error(), "list only")
	})
}

// With cheap, the emptied founder is an auxiliary. Its peer has never been connected to it.
func TestAnEmptiedFounderVotesNowhere(t *testing.T) {
	for _, variant := range []string{"fall+spring", "cheap+fall+spring"} {
		synctest.Test(t, func(t *testing.T) {
			const emptied, peer process.ID = 2, 3
			c := unfounded(t, nodetest.Config{Variant: variant})
			cutBothWays(c, emptied, peer)
			c.Start(1, 2, 3)
			require.NoError(t, c.Node(peer).AwaitFounding(t.Context()))
			c.Stop(peer)
			c.Broadcast(1, []byte("acknowledged"))
			c.Kill(1, emptied)
			require.NoError(t, c.Files(emptied).RemoveAll("p2"))
			require.NoError(t, c.Files(peer).Remove("p3/peers.json"))
			c.Heal()
			c.Start(peer, emptied)
			require.ErrorAs(t, c.AwaitEnd(emptied), new(*node.LostDirectoryError))
			require.ErrorIs(t, broadcastBriefly(t, c.Node(peer), "rival"), context.DeadlineExceeded)
		})
	}
}

func TestAGrownClustersFounderStartsWithoutItsAgreedFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 1})
		c.Start(4)
		mustEdit(t, c.Node(1), adding([]process.ID{4}))
		c.AwaitDelivered(c.Broadcast(1, []byte("grown")))
		<-time.After(meetingTime)
		for _, id := range []process.ID{2, 4} {
			c.Stop(id)
			require.NoError(t, c.Files(id).Remove(id.String()+"/agreed.json"))
			c.Start(id)
			c.Broadcast(id, []byte("again"))
		}
	})
}

func TestRegistersHoldARequestUntilTheFounding(t *testing.T) {
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		c.Stop()
		c.start("second", 1, 3)
		require.ErrorContains(t, c.set(1, 1, time.Second), "it is not connected to p2:")
		require.ErrorContains(t, c.at[1].Ready(t.Context()), "it is not connected to p2:")
		end := c.at[1].Begin(t.Context(), "key", caspaxos.Append{Value: []byte("held")})
		c.settle()
		require.Zero(t, c.status(1).Copies)
		c.start("second", 2)
		o, err := end()
		require.NoError(t, err)
		require.Equal(t, "held", string(o.State.Value))
	})
}
