package machine_test

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

func small(c *machine.Config, _ *counter) {
	c.Node.Options.Limits.Pending, c.Node.Options.Limits.Payload = 64, 100
}

// TestSubmitKeepsOrder has more commands than may be in flight, and than fit into a parcel: SM1.
func TestSubmitKeepsOrder(t *testing.T) {
	run(t, nodetest.Config{}, small, func(c *cluster) {
		var last tob.Position
		answered, buffer := 0, []byte{0}
		for i := range 500 {
			buffer[0] = "ab"[i%2]
			require.NoError(c.t, c.at[2].Submit(c.ctx, buffer, func(r machine.Result, err error) {
				assert.NoError(c.t, err)
				assert.Equal(c.t, fmt.Sprint(i/2+1), string(r.Value))
				assert.True(c.t, last.Less(r.At))
				last = r.At
				answered++
			}))
		}
		require.NoError(c.t, c.at[2].Submit(c.ctx, nil, nil))
		require.NoError(c.t, c.at[2].Close())
		require.Equal(c.t, 500, answered, "Close waits for them")
		message := tob.Broadcast{Payload: []byte("no command")}
		require.Equal(c.t, tob.Delivered, c.at[1].BroadcastPlain(message))
		c.agree(map[string]int{"a": 250, "b": 250, "": 1})
	})
}

func TestErrorsTellTheEffect(t *testing.T) {
	run(t, nodetest.Config{}, small, func(c *cluster) {
		longest := strings.Repeat("x", c.at[1].CommandLimit())
		c.do(c.session(1), longest, 1)
		_, err := c.at[1].Do(c.ctx, []byte(longest+"x"))
		c.effect(err, machine.ErrNoEffect)
		require.ErrorContains(c.t, err, "37 bytes: expected at most 36")
		_, err = c.at[1].Do(c.within(0), nil)
		c.effect(err, machine.ErrNoEffect)

		c.Isolate(3)
		c.fails(c.at[3], "late", machine.ErrUnknown, node.ErrNoLeader)
		var last <-chan error
		for range 31 {
			last = c.submit(3, "late")
		}
		c.fails(c.at[3], "no room", machine.ErrNoEffect, context.DeadlineExceeded)
		c.Heal()
		require.NoError(c.t, <-last)

		c.Isolate(3)
		last = c.submit(3, "lost")
		require.NoError(c.t, c.at[3].Close())
		c.effect(<-last, machine.ErrUnknown)
		c.fails(c.at[3], "closed", machine.ErrNoEffect, node.ErrClosed)
		require.ErrorIs(c.t, c.at[3].Read(c.ctx, nil), machine.ErrClosed)
		c.agree(map[string]int{longest: 1, "late": 32})
	})
}

// TestReadViewWait: a replica that is cut off has a View, but no Read (SM3).
func TestReadViewWait(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		first := c.do(c.at[1], "a", 1)
		c.Isolate(1)
		second := c.do(c.at[2], "a", 2)
		at := view(c.t, c.at[1], func(m *counter) { assert.Equal(c.t, 1, m.counts["a"]) })
		require.Equal(c.t, first.At, at)
		require.ErrorIs(c.t, c.at[1].Read(c.within(time.Second), nil), context.DeadlineExceeded)
		require.ErrorIs(c.t, c.at[1].Wait(c.within(time.Second), second.At), context.DeadlineExceeded)
		c.Heal()
		require.NoError(c.t, c.at[1].Wait(c.ctx, second.At))
		require.Equal(c.t, second.At, view(c.t, c.at[1], func(*counter) {}))
		next := c.status(1).Next
		c.agree(map[string]int{"a": 2}, 1)
		require.Equal(c.t, next, c.status(1).Next, "a read needs no instance")
	})
}

// TestReadersComeAndGo has readers that give up beside those that stay, and then a replica that stops.
func TestReadersComeAndGo(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		var callers sync.WaitGroup
		for caller := range 16 {
			callers.Go(func() {
				word := fmt.Sprint(caller)
				for i := range 20 {
					_, err := c.at[1].Do(c.ctx, []byte(word))
					assert.NoError(c.t, err)
					see := func(m *counter) { assert.Equal(c.t, i+1, m.counts[word]) }
					_ = c.at[2].Read(c.within(time.Duration(caller)*time.Millisecond/4), see)
					assert.NoError(c.t, c.at[2].Read(c.ctx, see))
				}
			})
		}
		callers.Wait()
		c.Isolate(2)
		for range 2 { // One is in the survey, and one waits for the next.
			callers.Go(func() { assert.ErrorIs(c.t, c.at[2].Read(c.ctx, nil), machine.ErrClosed) })
			synctest.Wait()
		}
		require.NoError(c.t, c.at[2].Close())
		callers.Wait()
	})
}

// TestACrowdOfReaders has so many readers that most begin with a nap. They end in each possible way.
func TestACrowdOfReaders(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		var callers sync.WaitGroup
		crowd := func(ctx context.Context, count int, want error) {
			for range 200 {
				callers.Go(func() {
					seen := 0
					assert.ErrorIs(c.t, c.at[2].Read(ctx, func(m *counter) { seen = m.counts["a"] }), want)
					assert.Equal(c.t, count, seen)
				})
			}
			synctest.Wait()
		}
		c.do(c.at[1], "a", 1)
		crowd(c.ctx, 1, nil)
		callers.Wait()

		c.Isolate(2)
		c.do(c.at[1], "a", 2)
		crowd(c.within(time.Millisecond), 0, context.DeadlineExceeded)
		callers.Wait()
		crowd(c.ctx, 2, nil)
		c.pass(time.Second) // Their nap is over long before their survey.
		c.Heal()
		callers.Wait()

		c.Isolate(2)
		crowd(c.ctx, 0, machine.ErrClosed)
		require.NoError(c.t, c.at[2].Close())
		callers.Wait()
	})
}

func TestPanicIsNamed(t *testing.T) {
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		m.before = func(command machine.Command) {
			if c.Node.Process == 3 && string(command.Bytes) == "bad" {
				clear(command.Bytes) // They belong to the machine.
				panic("oops")
			}
		}
	}, func(c *cluster) {
		c.submit(1, "a")
		bad := c.do(c.at[1], "bad", 1)
		var e *machine.PanicError
		require.ErrorAs(c.t, c.AwaitEnd(3), &e)
		require.Equal(c.t, bad.At, e.At)
		sent := machine.Command{Bytes: []byte("bad"), At: bad.At, Time: c.status(1).Time}
		require.Equal(c.t, sent, e.Command)
		require.NotRegexp(c.t, `\bbad\b`, fmt.Sprintf("%+v", e), "the log must not print a command")
		require.ErrorContains(c.t, c.at[3].Close(), "Apply panicked at the command "+bad.At.String())
		_, unseen := c.at[3].View(nil)
		require.ErrorAs(c.t, unseen, new(*machine.PanicError), "half a command is no state")
		c.prepare = nil
		c.Start(3)
		c.agree(map[string]int{"a": 1, "bad": 1})
	})
}

func TestDifferenceIsNamed(t *testing.T) {
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		if c.Node.Process == 3 {
			m.counts["odd"] = 7
		}
	}, func(c *cluster) {
		c.submit(1, "a")
		odd := c.do(c.at[1], "odd", 1)
		c.do(c.at[1], "a", 2)
		var e *machine.DiffersError
		require.ErrorAs(c.t, c.AwaitEnd(3), &e)
		require.Equal(c.t, &machine.DiffersError{
			Process: 3, Peers: []process.ID{1, 2}, At: odd.At, Exact: true, Majority: true,
			Go: map[process.ID]string{1: runtime.Version(), 2: runtime.Version(), 3: runtime.Version()},
		}, e)
		c.prepare = nil
		c.empty(3)
		c.agree(map[string]int{"a": 2, "odd": 1})
	})
}

// TestBlockIsNamed blocks the leader's machine. The others go on.
func TestBlockIsNamed(t *testing.T) {
	var release chan struct{}
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		if c.Patience = time.Second; c.Node.Process == 1 {
			release = make(chan struct{})
			m.before = func(machine.Command) { <-release }
		}
	}, func(c *cluster) {
		defer close(release)
		first := c.do(c.at[2], "a", 1)
		var e *machine.BlockedError
		require.ErrorAs(c.t, c.at[1].Read(c.within(3*time.Second), nil), &e)
		require.Equal(c.t, first.At, e.At)
		require.Equal(c.t, e, c.status(1).Blocked)
		release <- struct{}{}
		c.agree(map[string]int{"a": 1})
		require.Nil(c.t, c.status(1).Blocked)

		second := c.do(c.at[2], "a", 2)
		c.Kill(3)
		c.do(c.at[2], "a", 3)
		synctest.Wait()
		require.ErrorAs(c.t, c.at[1].Close(), &e)
		require.Equal(c.t, second.At, e.At)
	})
}
