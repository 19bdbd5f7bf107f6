package machine_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// asLeader expects a process to lead.
func (c *cluster) asLeader(id process.ID) *machine.Term {
	c.t.Helper()
	t, err := c.at[id].AsLeader(c.ctx)
	require.NoError(c.t, err)
	return t
}

// successor lets the others replace a leader that is cut off.
func (c *cluster) successor(old process.ID) process.ID {
	c.t.Helper()
	c.pass(5 * time.Second)
	next := c.Node(old%3 + 1).Leader()
	require.NotContains(c.t, []process.ID{0, old}, next)
	return next
}

func TestAsLeaderNamesTheLeaderAtAFollower(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		leader := c.AwaitLeader()
		follower := leader%3 + 1
		_, err := c.at[follower].AsLeader(c.ctx)
		require.Equal(c.t, &machine.NotLeaderError{Leader: leader}, err)
		require.ErrorIs(c.t, err, machine.ErrNotLeader)
		require.ErrorContains(c.t, err, "send the request to "+leader.String())

		c.Isolate(follower)
		c.pass(5 * time.Second)
		_, err = c.at[follower].AsLeader(c.ctx)
		require.Equal(c.t, &machine.NotLeaderError{}, err)

		c.asLeader(leader)
		require.NoError(c.t, c.at[leader].Close())
		_, err = c.at[leader].AsLeader(c.ctx)
		require.ErrorIs(c.t, err, machine.ErrClosed)
	})
}

func TestCallersOfAsLeaderShareOneTerm(t *testing.T) {
	for _, noClock := range []bool{false, true} {
		prepare := func(c *machine.Config, _ *counter) { c.NoClock = noClock }
		run(t, nodetest.Config{}, prepare, func(c *cluster) {
			leader := c.AwaitLeader()
			var callers sync.WaitGroup
			for range 8 {
				callers.Go(func() {
					if term, err := c.at[leader].AsLeader(c.ctx); assert.NoError(c.t, err) {
						assert.EqualValues(c.t, 1, term.Number())
					}
				})
			}
			callers.Wait()
			c.pass(time.Second)
			before := c.status(leader).Applied
			c.asLeader(leader)
			c.pass(time.Second)
			require.Equal(c.t, before, c.status(leader).Applied, "the holder sends no claim")
		})
	}
}

func TestTheFailedWriteOfALeaderOverwritesNothing(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		old := c.AwaitLeader()
		c.do(c.asLeader(old), "before", 1)
		c.Isolate(old)
		c.fails(c.asLeader(old), "x=old", machine.ErrUnknown, context.DeadlineExceeded)
		c.do(c.asLeader(c.successor(old)), "x=new", 1)
		c.Heal()
		c.do(c.at[old], "after", 1)
		c.agree(map[string]int{"before": 1, "x=new": 1, "after": 1})
	})
}

// The request has no deadline, and its process leads again when the claim is refused.
func TestARequestWhoseClaimOutlastsAnotherTermFails(t *testing.T) {
	var old process.ID
	run(t, nodetest.Config{}, func(config *machine.Config, m *counter) {
		m.before = func(command machine.Command) {
			if string(command.Bytes) == "x=new" && config.Node.Process == old {
				_ = wait.For(context.Background(), 8*time.Second) // Virtual time.
			}
		}
	}, func(c *cluster) {
		old = c.AwaitLeader()
		c.do(c.at[old], "before", 1)
		c.Isolate(old)
		ended := make(chan error, 1)
		go func() {
			_, err := c.at[old].AsLeader(c.ctx)
			ended <- err
		}()
		next := c.successor(old)
		c.do(c.asLeader(next), "x=new", 1)
		c.Heal()
		_, err := c.Node(next).Edit(c.ctx, node.Edit{Leader: old})
		require.NoError(c.t, err)
		require.ErrorIs(c.t, <-ended, machine.ErrNotLeader)
		require.Equal(c.t, old, c.Node(old).Leader())
	})
}

// The first term in the history is not the last one, and the machine is slow to get there.
func TestALeaderClaimsANewTermAfterItsRestart(t *testing.T) {
	var gate chan struct{}
	run(t, nodetest.Config{}, func(_ *machine.Config, m *counter) {
		if held := gate; held != nil {
			m.before = func(machine.Command) { <-held }
		}
	}, func(c *cluster) {
		leader := c.AwaitLeader()
		c.do(c.at[leader], "a", 1)
		first := c.asLeader(leader)
		c.do(first, "a", 2)
		c.pass(time.Second)
		for _, id := range c.Processes() {
			c.Stop(id)
		}
		gate = make(chan struct{})
		for _, id := range c.Processes() {
			c.Start(id)
		}
		leader = c.AwaitLeader()
		time.AfterFunc(time.Second, func() { close(gate) })
		require.Equal(c.t, first.Number()+1, c.asLeader(leader).Number())
		view(c.t, c.at[leader], func(m *counter) { require.Equal(c.t, 2, m.counts["a"]) })
	})
}

func TestTheJobOfLeadMovesToACallerOfAsLeader(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		leader := c.AwaitLeader()
		follower := leader%3 + 1
		first := c.next(c.lead(c.ctx, follower))
		jobs := c.lead(c.ctx, leader, follower%3+1)
		c.pass(time.Second)
		for i := range 50 {
			c.do(c.asLeader(leader), "a", i+1)
			c.pass(100 * time.Millisecond)
		}
		second := c.next(jobs)
		require.Equal(c.t, leader, second.at)
		require.Equal(c.t, first.Number()+1, second.Number())
		require.NoError(c.t, second.ctx.Err())
		require.ErrorIs(c.t, context.Cause(first.ctx), machine.ErrTermEnded)
	})
}

func TestAsLeaderAmongLiarsNeedsAFirstVersion(t *testing.T) {
	run(t, byzantine(), nil, func(c *cluster) {
		_, err := c.at[c.AwaitLeader()].AsLeader(c.ctx)
		require.ErrorContains(c.t, err, "expected a cluster with a FirstVersion")
	})
	run(t, byzantine(), func(c *machine.Config, _ *counter) { c.FirstVersion = 1 }, func(c *cluster) {
		c.do(c.asLeader(c.AwaitLeader()), "a", 1)
	})
}
