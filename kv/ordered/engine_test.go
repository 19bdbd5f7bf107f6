package ordered_test

import (
	"bytes"
	"context"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/ordered"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

// cluster is three processes as one engine. Most calls go to each of them in turn.
type cluster struct {
	*nodetest.Cluster
	kv.Transactor // The first one: Begin and Watch are about one process.
	at            [4]*ordered.Engine
	t             *testing.T
	calls         atomic.Uint64
}

// open starts a cluster. With a limit, it keeps about so many bytes of history.
func open(t *testing.T, limit int) *cluster {
	t.Helper()
	c := &cluster{t: t}
	c.Cluster = nodetest.New(t, nodetest.Config{Open: func(n node.Config) (*node.Node, error) {
		if limit > 0 {
			n.RetainBytes, n.Options.Limits.CheckpointBytes = int64(limit), limit
		}
		n.Options.Limits.Payload = 100_000
		e, err := ordered.Open(machine.Config{Node: n, ImageBytes: int64(limit)})
		if err != nil {
			return nil, err
		}
		c.at[n.Process] = e
		return e.Node(), nil
	}})
	c.Transactor = c.at[1]
	return c
}

// simulate runs a test in virtual time, with links that take a millisecond.
func simulate(t *testing.T, limit int, test func(*cluster)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := open(t, limit)
		for _, from := range c.Processes() {
			for _, to := range c.Processes() {
				if from != to {
					c.Delay(from, to, time.Millisecond)
				}
			}
		}
		test(c)
	})
}

func (c *cluster) turn() *ordered.Engine { return c.at[1+c.calls.Add(1)%3] }

func (c *cluster) Change(
	ctx context.Context, key string, f func(kv.Item) (kv.Item, any),
) (kv.Item, any, error) {
	return c.turn().Change(ctx, key, f)
}

func (c *cluster) ChangeAll(
	ctx context.Context, keys []string, f func([]kv.Item) ([]kv.Item, any),
) ([]kv.Item, any, error) {
	return c.turn().ChangeAll(ctx, keys, f)
}

func (c *cluster) BeginAll(ctx context.Context, steps []kv.Step) func() ([]kv.Outcome, error) {
	return c.turn().BeginAll(ctx, steps)
}

func (c *cluster) Read(ctx context.Context, key string) (kv.Item, error) {
	return c.turn().Read(ctx, key)
}

func (c *cluster) List(ctx context.Context, cursor uint64, count int) ([]string, uint64, error) {
	return c.turn().List(ctx, cursor, count)
}

func increment(item kv.Item) (kv.Item, any) {
	n, _ := strconv.Atoi(string(item.Value))
	return kv.Item{Exists: true, Value: []byte(strconv.Itoa(n + 1))}, n + 1
}

func putting(value []byte) func(kv.Item) (kv.Item, any) {
	return func(kv.Item) (kv.Item, any) { return kv.Item{Exists: true, Value: value}, nil }
}

func mustChange(t *testing.T, e kv.Engine, key string, f func(kv.Item) (kv.Item, any)) kv.Item {
	t.Helper()
	item, _, err := e.Change(t.Context(), key, f)
	require.NoError(t, err)
	return item
}

func mustRead(t *testing.T, e kv.Engine, key string) kv.Item {
	t.Helper()
	item, err := e.Read(t.Context(), key)
	require.NoError(t, err)
	return item
}

// TestFair shows KO1. The leader changes a key without a pause, and the others still get their turns.
func TestFair(t *testing.T) {
	simulate(t, 0, func(c *cluster) {
		t := c.t
		mustChange(t, c.at[1], "n", increment)
		ctx, stop := context.WithCancel(t.Context())
		var counts [4]int
		var clients sync.WaitGroup
		for _, p := range c.Processes() {
			clients.Go(func() {
				for ; ctx.Err() == nil; counts[p]++ {
					if _, _, err := c.at[p].Change(t.Context(), "n", increment); !assert.NoError(t, err) {
						return
					}
					if counts[p] == 100 {
						stop()
					}
				}
			})
		}
		clients.Wait()
		stop()
		assert.Greater(t, min(counts[1], counts[2], counts[3]), 20, "%v", counts)
		assert.Equal(t, strconv.Itoa(1+counts[1]+counts[2]+counts[3]), string(mustRead(t, c, "n").Value))
		assert.Positive(t, c.at[2].Retries())
	})
}

// TestAway has a process catch up by an image, and then all restart from their images.
func TestAway(t *testing.T) {
	const keys = 60
	simulate(t, 8000, func(c *cluster) {
		t := c.t
		mustChange(t, c.at[3], "gone", increment)
		c.Kill(3)
		deleted := mustChange(t, c.at[1], "gone", func(kv.Item) (kv.Item, any) { return kv.Item{}, nil })
		for i := 0; status(t, c.at[1]).First < 10 || status(t, c.at[2]).First < 10 || i < keys; i++ {
			mustChange(t, c.at[2], strconv.Itoa(i%keys), putting(bytes.Repeat([]byte{byte(i)}, 1000)))
		}
		c.Start(3)
		var seen sync.Map
		c.at[3].Watch(func(key string, _ kv.Item) { seen.Store(key, true) })
		assert.Equal(t, "1", string(mustChange(t, c.at[3], "n", increment).Value))
		assert.Positive(t, status(t, c.at[3]).Fetched)
		assert.Positive(t, c.at[3].Skips())
		assert.Zero(t, c.at[1].Skips())
		_, watched := seen.Load("0")
		assert.True(t, watched)

		want := mustRead(t, c.at[1], "7")
		for _, p := range c.Processes() {
			c.PowerFailure(p)
		}
		for _, p := range c.Processes() {
			c.Start(p)
		}
		for _, e := range c.at[1:] {
			assert.Equal(t, want, mustRead(t, e, "7"))
			assert.Equal(t, deleted, mustRead(t, e, "gone"))
			assert.EqualValues(t, keys+1, e.Len())
		}
	})
}

func status(t *testing.T, e *ordered.Engine) machine.Status {
	t.Helper()
	s, err := e.Status(t.Context())
	require.NoError(t, err)
	return s
}

// TestLarge sends a pipeline that needs several commands, with one step that fits into none.
func TestLarge(t *testing.T) {
	simulate(t, 0, func(c *cluster) {
		t := c.t
		value := make([]byte, 110_000)
		outcomes, err := c.at[2].BeginAll(t.Context(), []kv.Step{
			kv.StepOf("n", increment), kv.StepOf("a", putting(value[:60_000])),
			kv.StepOf("b", putting(value)), kv.StepOf("c", putting(value[:60_000])),
			kv.StepOf("n", increment),
		})()
		require.NoError(t, err)
		require.ErrorAs(t, outcomes[2].Err, new(*kv.TooLargeError))
		assert.Equal(t, 2, outcomes[4].Result)
		assert.False(t, mustRead(t, c, "b").Exists)
		assert.Equal(t, outcomes[3].Items[0].Version, mustRead(t, c, "c").Version)
	})
}

// TestNoQuorum shows that callers wait only for their context, and that Close ends those that remain.
func TestNoQuorum(t *testing.T) {
	simulate(t, 0, func(c *cluster) {
		t := c.t
		e := c.at[1]
		mustChange(t, e, "n", increment)
		c.Isolate(1)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, _, err := e.Change(ctx, "n", increment)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		inFlight, waiting := e.Begin(t.Context(), "m", increment), e.Begin(t.Context(), "n", increment)
		require.NoError(t, e.Close())
		late := e.Begin(t.Context(), "n", increment)
		for _, end := range []func() (kv.Item, any, error){inFlight, waiting, late} {
			_, _, err = end()
			require.ErrorIs(t, err, node.ErrClosed)
		}
	})
}
