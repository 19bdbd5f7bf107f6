//go:build long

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
	"paxon/tob"
)

// inReadyCluster runs a scene in virtual time, once p1 leads and all processes are ready.
func inReadyCluster(t *testing.T, config nodetest.Config, scene func(t *testing.T, c *nodetest.Cluster)) {
	t.Helper()
	t.Run(config.Variant, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			c := nodetest.New(t, config)
			for _, p := range c.Processes() {
				c.Broadcast(p, nil)
				c.Eventually(func() error { return c.Node(p).Ready(t.Context()) })
			}
			require.EqualValues(t, 1, c.AwaitLeader())
			scene(t, c)
		})
	})
}

// submitAt begins a broadcast. The context ends with its outcome.
func submitAt(t *testing.T, n *node.Node, size int) context.Context {
	t.Helper()
	ctx, answered := context.WithCancel(t.Context())
	m := tob.Broadcast{Payload: make([]byte, size)}
	require.NoError(t, n.Submit(t.Context(), m, func(tob.Outcome) { answered() }))
	return ctx
}

// readyUntil requires processes to be ready until ctx ends, and returns how long that took.
func readyUntil(ctx context.Context, t *testing.T, c *nodetest.Cluster, ids ...process.ID) time.Duration {
	t.Helper()
	begun := time.Now()
	for ; ctx.Err() == nil; <-time.After(250 * time.Millisecond) {
		require.Less(t, time.Since(begun), 10*time.Minute)
		for _, p := range ids {
			require.NoError(t, c.Node(p).Ready(t.Context()), "after %v", time.Since(begun))
		}
	}
	return time.Since(begun)
}

func TestAProcessWithoutAnswersIsNotReady(t *testing.T) {
	for _, variant := range []string{"paxos", "fall", "winter", "summer"} {
		inReadyCluster(t, nodetest.Config{Variant: variant}, func(t *testing.T, c *nodetest.Cluster) {
			t.Helper()
			c.Cut(1, 3)
			c.Cut(3, 1)
			waits := submitAt(t, c.Node(3), 1)
			for range 16 { // The messages of others are no progress.
				c.Broadcast(2, nil)
				<-time.After(time.Second)
			}
			require.NoError(t, waits.Err())
			require.ErrorContains(t, c.Node(3).Ready(t.Context()), "no message of p3 was answered")
			require.NoError(t, c.Node(3).Healthy(t.Context()))
			require.NoError(t, c.Node(2).Ready(t.Context()))
			c.Heal()
			c.Eventually(func() error { return c.Node(3).Ready(t.Context()) })
			require.Error(t, waits.Err())
		})
	}
}

func TestLongTimeoutsProlongTheWaitForAnAnswer(t *testing.T) {
	slow := func(_ process.ID, c *node.Config) { c.Timeouts.Suspect = 40 * time.Second }
	config := nodetest.Config{Processes: 4, Configure: slow}
	inReadyCluster(t, config, func(t *testing.T, c *nodetest.Cluster) {
		t.Helper()
		c.Cut(1, 2)
		c.Cut(1, 4)
		waits := submitAt(t, c.Node(3), 1)
		time.AfterFunc(30*time.Second, c.Heal)
		require.GreaterOrEqual(t, readyUntil(waits, t, c, 3), 30*time.Second)
	})
}

func TestTheGapOfAClientLeavesAProcessReady(t *testing.T) {
	inReadyCluster(t, nodetest.Config{}, func(t *testing.T, c *nodetest.Cluster) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		defer cancel()
		for _, p := range []process.ID{1, 3, 1, 3} { // Some message waits at all times.
			n := c.Node(p)
			client, err := n.NewClient(ctx)
			require.NoError(t, err)
			go func() { _, _ = n.BroadcastAs(ctx, tob.Broadcast{Client: client, Sequence: 2}) }()
			<-time.After(time.Second)
		}
		readyUntil(ctx, t, c, 1, 3)
	})
}

// The client is born in an instance that this cluster has not reached.
func TestAClientOfAnEarlierClusterLeavesAnAuxiliaryReady(t *testing.T) {
	inReadyCluster(t, nodetest.Config{Variant: "cheap+fall+spring"}, func(t *testing.T, c *nodetest.Cluster) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		m := tob.Broadcast{Client: tob.Client{Process: 1, Incarnation: 1, Number: 1, Born: 31}, Sequence: 1}
		require.NoError(t, c.Node(2).Submit(ctx, m, func(tob.Outcome) {}))
		<-time.After(time.Second)
		for range 40 {
			c.Broadcast(1, nil)
		}
		readyUntil(ctx, t, c, 2)
	})
}

// The client is born in an instance that the auxiliary has not heard of. One of its messages always waits.
func TestAnAuxiliaryCountsTheStallOfAYoungClient(t *testing.T) {
	inReadyCluster(t, nodetest.Config{Variant: "cheap+fall+spring"}, func(t *testing.T, c *nodetest.Cluster) {
		t.Helper()
		for range 5 {
			c.Broadcast(1, nil)
		}
		client, err := c.Node(1).NewClient(t.Context())
		require.NoError(t, err)
		outcomes := make(chan tob.Status, 3)
		submit := func(sequence uint64) {
			m := tob.Broadcast{Client: client, Sequence: sequence}
			require.NoError(t, c.Node(2).Submit(t.Context(), m, func(o tob.Outcome) { outcomes <- o.Status }))
		}
		submit(1)
		submit(3)
		require.Equal(t, tob.Delivered, <-outcomes)
		c.Cut(2, 1)
		submit(2)
		<-time.After(16 * time.Second)
		require.Empty(t, outcomes)
		require.ErrorContains(t, c.Node(2).Ready(t.Context()), "no message of p2 was answered")
	})
}

func thinLinks(process.ID) (up, down int64) { return 1e6, 1e6 }

func TestALongMessageOnThinLinksLeavesAllReady(t *testing.T) {
	for _, variant := range []string{"fall+spring", "paxos", "cheap+fall+spring"} {
		config := nodetest.Config{Variant: variant, Bandwidth: thinLinks}
		inReadyCluster(t, config, func(t *testing.T, c *nodetest.Cluster) {
			t.Helper()
			long := submitAt(t, c.Node(3), 2<<20)
			for long.Err() == nil {
				submitAt(t, c.Node(1), 1)
				readyUntil(submitAt(t, c.Node(2), 1), t, c, 1, 2, 3)
			}
		})
	}
}

func TestTheThinLinksOfOthersLeaveAProcessReady(t *testing.T) {
	config := nodetest.Config{Processes: 4, Bandwidth: thinLinks}
	inReadyCluster(t, config, func(t *testing.T, c *nodetest.Cluster) {
		t.Helper()
		c.Limit(1, 1e9, 1e9)
		c.Limit(2, 1e9, 1e9)
		require.Greater(t, readyUntil(submitAt(t, c.Node(2), 3<<20), t, c, 1, 2), 20*time.Second)
	})
}

func TestTheLoadOfOthersLeavesAProcessReady(t *testing.T) {
	small := func(_ process.ID, c *node.Config) { c.Limits = node.Limits{Window: 128, BatchBytes: 16 << 10} }
	config := nodetest.Config{Bandwidth: thinLinks, Configure: small}
	inReadyCluster(t, config, func(t *testing.T, c *nodetest.Cluster) {
		t.Helper()
		for range 300 {
			submitAt(t, c.Node(1), 12<<10)
		}
		<-time.After(5 * time.Second)
		require.Greater(t, readyUntil(submitAt(t, c.Node(3), 1), t, c, 3), 15*time.Second)
	})
}

func TestAMemberOfCheapIsReadyOnlyWithItsVote(t *testing.T) {
	inReadyCluster(t, nodetest.Config{Variant: "cheap+fall+spring"}, func(t *testing.T, c *nodetest.Cluster) {
		t.Helper()
		c.Delay(1, 3, 35*time.Millisecond)
		c.Delay(3, 1, 35*time.Millisecond)
		for _, p := range []process.ID{3, 1, 3, 1} {
			c.Kill(p)
			c.Broadcast(4-p, nil)
			<-time.After(3 * time.Second)
			require.NoError(t, c.Node(4-p).Ready(t.Context()), "the last member")
			require.NoError(t, c.Node(2).Ready(t.Context()), "the auxiliary")
			c.Start(p)
			c.Eventually(func() error { return c.Node(p).Ready(t.Context()) })
		}
		c.Kill(3)
		c.Broadcast(1, nil)
		<-time.After(3 * time.Second)
		c.Kill(1)
		c.Start(3)
		<-time.After(5 * time.Second)
		require.ErrorContains(t, c.Node(3).Ready(t.Context()), "lacks a configuration that a peer has")
	})
}
