package node

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/tob"
)

// enlisted begins a Broadcast, and returns once its message waits in the inbox. The loop must be held.
func enlisted(ctx context.Context, n *Node, payload string) <-chan error {
	waiting := func() (count int) {
		n.inbox.Enter(true)
		defer n.inbox.Leave()
		for _, s := range n.inbox.Requests() {
			count += s.(*submission).left
		}
		return count
	}
	before, ended := waiting(), make(chan error, 1)
	go func() {
		_, err := n.Broadcast(ctx, []byte(payload))
		ended <- err
	}()
	for waiting() == before && len(ended) == 0 {
		runtime.Gosched()
	}
	return ended
}

func TestCallersEndWhileTheLoopIsBlocked(t *testing.T) {
	for _, why := range []error{ErrClosed, errors.New("a failure")} {
		c := newCluster(t, 1, "paxos", nil)
		c.open()
		c.broadcast(1, "with a leader")
		n := c.nodes[1]
		n.drain = time.Millisecond
		var closing sync.WaitGroup
		together(t, n, func() {
			ctx, cancel := context.WithCancel(c.ctx)
			a, b := enlisted(ctx, n, "a"), enlisted(c.ctx, n, "b")
			d, e := enlisted(ctx, n, "d"), enlisted(context.Background(), n, "e")
			cancel()
			require.ErrorIs(t, <-a, context.Canceled)
			require.ErrorIs(t, <-d, context.Canceled)
			if !errors.Is(why, ErrClosed) {
				n.Fail(why)
			}
			closing.Go(func() { _ = n.Close() }) // It waits for the loop.
			require.ErrorIs(t, <-b, why)
			require.ErrorIs(t, <-e, why)
		})
		closing.Wait()
		delete(c.nodes, 1)
	}
}

// Short batches split the messages of one submission. The delivery of the last one waits for the first
// caller.
func TestACallerWaitsForNoLaterInstance(t *testing.T) {
	first, last := large("a", 700), large("b", 700)
	returned := make(chan struct{})
	c := newCluster(t, 1, "paxos", func(c *Config) {
		c.Options.Limits.Batch = 1000
		c.Deliver = func(d Delivery) {
			if string(d.Payload) == last {
				<-returned
			}
		}
	})
	c.open()
	n := c.nodes[1]
	require.NoError(t, n.AwaitLeader(c.ctx))
	var a, b <-chan error
	together(t, n, func() { a, b = enlisted(c.ctx, n, first), enlisted(c.ctx, n, last) })
	err := <-a
	close(returned)
	require.NoError(t, err)
	require.NoError(t, <-b)
}

// Each caller overwrites its payload when it returns. Some submit a message before their call.
func TestDeadlinesRaceWithAnswersAndWithClose(t *testing.T) {
	c := newCluster(t, 3, "fall+spring", func(c *Config) { c.Options.Limits.Pending = 64 })
	c.open()
	c.broadcast(2, "first")
	n := c.nodes[2]
	var told sync.Map
	call := func(ctx context.Context, name string, submits bool) {
		before := make(chan tob.Position, 1)
		done := func(o tob.Outcome) { before <- o.Position }
		submitted := submits && n.Submit(ctx, tob.Broadcast{}, done) == nil
		payload := []byte(name)
		at, err := n.Broadcast(ctx, payload)
		clear(payload)
		if err != nil {
			assert.True(t, errors.Is(err, ctx.Err()) || errors.Is(err, ErrClosed), err)
			return
		}
		told.Store(name, at)
		if submitted && assert.Len(t, before, 1, "the callback of an earlier Submit has run") {
			assert.True(t, (<-before).Less(at))
		}
	}
	random := rand.New(rand.NewPCG(1, 0))
	soon := func() context.Context {
		ctx, cancel := context.WithTimeout(c.ctx, time.Duration(random.Int64N(int64(5*time.Millisecond))))
		t.Cleanup(cancel)
		return ctx
	}
	var callers sync.WaitGroup
	race := func(round int) {
		shared := soon()
		for i := range 100 {
			ctx := []context.Context{shared, soon(), c.ctx, context.Background()}[random.IntN(4)]
			callers.Go(func() { call(ctx, fmt.Sprint(round, "/", i), i%8 == 0) })
		}
	}
	const rounds = 10
	for round := range rounds {
		race(round)
		callers.Wait()
	}
	require.NoError(t, n.room.drain(c.ctx), "all room comes back")
	n.room.give(n.room.size)
	n.drain = time.Millisecond
	race(rounds)
	call(c.ctx, "before Close", false)
	require.NoError(t, n.Close())
	callers.Wait()

	last, err := c.nodes[1].Broadcast(c.ctx, []byte("last"))
	require.NoError(t, err)
	delivered := map[any]tob.Position{}
	for d, err := range c.nodes[1].Deliveries(c.ctx, tob.Position{}) {
		require.NoError(t, err)
		require.NotContains(t, d.Payload, byte(0), "a caller has overwritten it")
		delivered[string(d.Payload)] = d.Position
		if d.Position == last {
			break
		}
	}
	for name, at := range told.Range {
		require.Equal(t, delivered[name], at, name)
	}
}
