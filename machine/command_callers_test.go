package machine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node/nodetest"
)

// doing begins a Do at p1, and returns once that waits.
func (c *cluster) doing(ctx context.Context, command string) <-chan error {
	ended := make(chan error, 1)
	go func() { ended <- last(c.at[1].Do(ctx, []byte(command))) }()
	synctest.Wait()
	return ended
}

// hold blocks the event loop of p1, so that the next commands share a parcel.
func (c *cluster) hold() (release func()) {
	c.do(c.at[1], "first", 1)
	return holdLoop(c.Node(1))
}

func TestDoWaitsForEarlierCallbacksAndNotForLaterOnes(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		release, slow := c.hold(), make(chan struct{})
		before := c.doing(c.ctx, "a")
		require.NoError(c.t, c.at[1].Submit(c.ctx, nil, func(machine.Result, error) { <-slow }))
		after := c.doing(c.ctx, "a")
		release()
		require.NoError(c.t, <-before)
		synctest.Wait()
		assert.Empty(c.t, after)
		close(slow)
		require.NoError(c.t, <-after)
	})
}

func TestDoWaitsForNoSlowCommandOfALaterInstance(t *testing.T) {
	var proceed chan struct{}
	run(t, nodetest.Config{Processes: 1}, func(_ *machine.Config, m *counter) {
		proceed = make(chan struct{})
		m.before = func(machine.Command) { <-proceed }
	}, func(c *cluster) {
		c.AwaitLeader()
		earlier, later := c.doing(c.ctx, "a"), c.doing(c.ctx, "b")
		proceed <- struct{}{}
		require.NoError(c.t, <-earlier)
		assert.Empty(c.t, later)
		close(proceed)
		require.NoError(c.t, <-later)
	})
}

func TestCallsOfDoEndWhileTheLoopIsBlocked(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		release := c.hold()
		ctx, cancel := context.WithCancel(c.ctx)
		a, b, other := c.doing(ctx, "a"), c.doing(ctx, "b"), c.doing(context.Background(), "c")
		cancel()
		assert.ErrorIs(c.t, <-a, context.Canceled)
		c.effect(<-b, machine.ErrUnknown)
		closed := make(chan error)
		go func() { closed <- c.at[1].Close() }()
		assert.ErrorIs(c.t, <-other, machine.ErrClosed)
		release()
		require.NoError(c.t, <-closed)
	})
}

// Deadlines and Close come at the same virtual times as answers. Each caller overwrites its result.
func TestEachCallerOfDoGetsItsOwnResult(t *testing.T) {
	const room = 32
	var applied sync.Map // The command and its result, by position.
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		c.Node.Options.Limits.Pending = 2 * room
		m.before = func(c machine.Command) {
			applied.Store(c.At, fmt.Sprintf("%s=%d", c.Bytes, m.counts[string(c.Bytes)]+1))
		}
	}, func(c *cluster) {
		leader := c.AwaitLeader()
		r := c.at[leader]
		call := func(caller int) {
			ctx := c.ctx
			if caller%2 == 1 {
				ctx = c.within(time.Duration(caller%7) * time.Millisecond)
			}
			result, err := r.Do(ctx, fmt.Append(nil, caller))
			if err != nil {
				assert.True(c.t, errors.Is(err, ctx.Err()) || errors.Is(err, machine.ErrClosed), err)
				return
			}
			want, _ := applied.Load(result.At)
			assert.Equal(c.t, want, fmt.Sprintf("%d=%s", caller, result.Value))
			clear(result.Value)
		}
		var callers sync.WaitGroup
		race := func() {
			for caller := range 2 * room {
				callers.Go(func() {
					for range 10 {
						call(caller)
					}
				})
			}
		}
		race()
		callers.Wait()
		c.do(r, "last", 1)
		c.Isolate(leader)
		for range room {
			require.NoError(c.t, r.Submit(c.within(time.Millisecond), nil, nil), "all room comes back")
		}
		c.Heal()
		race()
		<-c.within(10 * time.Millisecond).Done()
		require.NoError(c.t, r.Close())
		callers.Wait()
	})
}
