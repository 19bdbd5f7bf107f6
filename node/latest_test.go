package node_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// awaitLatest gives up after some virtual time.
func awaitLatest(t *testing.T, n *node.Node, patience time.Duration) error {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	return n.AwaitLatest(ctx)
}

// requireLatest reads at a distant process after each acknowledgement of p1. It must find that message, and
// nothing else. The result is the number of instances that ten further reads take.
func requireLatest(t *testing.T, c *nodetest.Cluster, distant process.ID) register.Instance {
	t.Helper()
	for _, p := range c.Running() {
		if p != distant {
			c.Delay(p, distant, 5*time.Millisecond)
		}
	}
	n := c.Node(distant)
	cursor := n.Cursor(tob.Position{})
	for range 3 {
		at := c.Broadcast(1, []byte("a"))
		require.NoError(t, awaitLatest(t, n, time.Minute))
		found, err := cursor.Next()
		require.NoError(t, err)
		require.Len(t, found, 1)
		require.Equal(t, at, found[0].Position)
	}
	_, before := n.Bounds()
	for range 10 {
		require.NoError(t, awaitLatest(t, n, time.Minute))
	}
	_, after := n.Bounds()
	return after - before
}

func TestAwaitLatestWritesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		require.Zero(t, requireLatest(t, nodetest.New(t, nodetest.Config{}), 3))
	})
}

// withoutSurveys lets all processes but p3 greet and answer as a build does that knows no surveys.
func withoutSurveys(t *testing.T) nodetest.Config {
	t.Helper()
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB { return broadcast(h, parts) }
	return nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		if id != 3 {
			c.Variant, c.Composition = "", &v
		}
	}}
}

func TestAwaitLatestAmongBuildsWithoutSurveys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, withoutSurveys(t))
		require.Positive(t, requireLatest(t, c, 3))

		c.Stop()
		c.Start(3) // Its first survey begins before it has met the others.
		require.ErrorIs(t, awaitLatest(t, c.Node(3), time.Second), context.DeadlineExceeded)
		c.Start(1, 2)
		require.NoError(t, awaitLatest(t, c.Node(3), time.Minute))
	})
}

// Each read that is begun takes an instance here, so the instances count the reads.
func TestCallersThatGiveUpLeaveTwoReadsBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, withoutSurveys(t))
		c.AwaitDelivered(c.Broadcast(1, []byte("a")))
		c.Isolate(3)
		for range 100 {
			require.ErrorIs(t, awaitLatest(t, c.Node(3), time.Millisecond), context.DeadlineExceeded)
		}
		status, err := c.Node(3).Status(t.Context())
		require.NoError(t, err)
		require.Equal(t, 1, status.Pending)
		c.Heal()
		require.NoError(t, awaitLatest(t, c.Node(3), time.Minute))
		_, next := c.Node(3).Bounds()
		require.LessOrEqual(t, next, register.Instance(5))
	})
}

func TestAReadTakesNoRoomFromBroadcasts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "raft", Configure: func(_ process.ID, c *node.Config) {
			c.Options.Limits.Pending = 1
		}})
		c.Isolate(3)
		require.ErrorIs(t, awaitLatest(t, c.Node(3), time.Second), context.DeadlineExceeded)
		outcome := make(chan tob.Status, 1)
		require.NoError(t, c.Node(3).Submit(t.Context(), tob.Broadcast{}, func(o tob.Outcome) {
			outcome <- o.Status
		}))
		c.Heal()
		require.Equal(t, tob.Delivered, <-outcome)
	})
}

// A newcomer knows no members at first. Later it copies instances whose members it never learns.
func TestAwaitLatestAtANewcomer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 1, Configure: func(_ process.ID, c *node.Config) {
			c.RetainBytes, c.Options.Limits.CheckpointBatches = 1, 1
		}})
		var at tob.Position
		c.Eventually(func() error {
			at = c.Broadcast(1, make([]byte, 10_000))
			for _, p := range c.Running() {
				if first, _ := c.Node(p).Bounds(); first == 1 {
					return errors.New("the history is still whole")
				}
			}
			return nil
		})
		c.Start(4)
		require.ErrorIs(t, awaitLatest(t, c.Node(4), time.Second), context.DeadlineExceeded)
		addresses := map[process.ID]string{4: nodetest.Address(4)}
		added := make(chan error)
		go func() {
			_, err := c.Node(1).Edit(t.Context(), node.Edit{Add: []process.ID{4}, Addresses: addresses})
			added <- err
		}()
		require.NoError(t, awaitLatest(t, c.Node(4), time.Minute))
		_, next := c.Node(4).Bounds()
		require.Greater(t, next, at.Instance)
		require.NoError(t, <-added)
	})
}

// namingLease names an instance for some keys, and never holds for a read without a key.
type namingLease map[string]register.Instance

func (namingLease) Undecided() (register.Instance, bool) { return 0, false }

func (n namingLease) UndecidedFor(key string) (l register.Instance, holds bool) {
	l, holds = n[key]
	return l, holds
}

func TestAwaitKeyWaitsForWhatItsLeaseNames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant {
			broadcast := v.Broadcast
			v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
				seasons.Meet[seasons.Reading](h).Lease = namingLease{"quiet": 1, "written": 2, "lost": 99}
				return broadcast(h, parts)
			}
			return v
		})(seasons.Paxos())
		c := nodetest.New(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Variant, c.Composition = "", &v
		}})
		awaitKey := func(key string) error {
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
			defer cancel()
			return c.Node(3).AwaitKey(ctx, key)
		}
		c.AwaitLeader()
		c.Isolate(3)
		c.Broadcast(1, []byte("write written"))
		require.NoError(t, awaitKey("quiet"))
		for _, key := range []string{"written", "lost", "unknown"} {
			require.ErrorIs(t, awaitKey(key), context.DeadlineExceeded, key)
		}
		c.Heal()
		for _, key := range []string{"written", "lost", "unknown"} {
			require.NoError(t, awaitKey(key), key)
			_, next := c.Node(3).Bounds()
			require.EqualValues(t, 2, next, key)
		}
		n := c.Node(3)
		c.Stop(3)
		require.ErrorIs(t, n.AwaitKey(t.Context(), "quiet"), node.ErrClosed)
	})
}
