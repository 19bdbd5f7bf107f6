package nodetest_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/spring"
	"paxon/tob"
)

// pass lets time pass. In a bubble of synctest that takes no real time.
func pass(t *testing.T, d time.Duration) {
	t.Helper()
	require.NoError(t, wait.For(t.Context(), d))
}

// history returns the payloads that a process has delivered up to a position.
func history(t testing.TB, n *node.Node, last tob.Position) []string {
	t.Helper()
	var all []string
	for d, err := range n.Deliveries(t.Context(), tob.Position{}) {
		require.NoError(t, err)
		all = append(all, string(d.Payload))
		if d.Position == last {
			break
		}
	}
	return all
}

func TestProcessesAgreeAndHaveALeader(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	require.Equal(t, []process.ID{1, 2, 3}, c.Processes())
	require.Equal(t, []process.ID{1, 2, 3}, c.Running())
	require.Contains(t, c.Processes(), c.AwaitLeader())
	var last tob.Position
	for _, id := range c.Processes() {
		last = c.Broadcast(id, []byte(id.String()))
	}
	c.AwaitDelivered(last)
	for _, id := range c.Processes() {
		_, next := c.Node(id).Bounds()
		require.Greater(t, next, last.Instance)
		require.Equal(t, []string{"p1", "p2", "p3"}, history(t, c.Node(id), last))
	}
}

// After AwaitDelivered, Config.Deliver has been called with the message.
func TestAwaitDeliveredWaitsForDeliver(t *testing.T) {
	var told [4][]string // By process. Each is used on the process's event loop.
	c := nodetest.New(t, nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		c.Deliver = func(d node.Delivery) { told[id] = append(told[id], string(d.Payload)) }
	}})
	for i := range 20 {
		c.AwaitDelivered(c.Broadcast(process.ID(1+i%3), []byte("a")))
		for _, id := range c.Processes() {
			require.Len(t, told[id], i+1, "%v", id)
		}
	}
}

func TestKill(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	c.Broadcast(1, []byte("before"))
	c.Isolate(1)
	killed := c.Node(1)
	outcome := make(chan error)
	go func() {
		_, err := killed.Broadcast(t.Context(), []byte("pending"))
		outcome <- err
	}()
	c.Eventually(func() error {
		if s, err := killed.Status(t.Context()); err != nil || s.Pending == 0 {
			return fmt.Errorf("nothing is pending: %w", err)
		}
		return nil
	})
	c.Kill(1)
	require.ErrorIs(t, <-outcome, nodetest.ErrKilled)
	require.ErrorIs(t, killed.Err(), nodetest.ErrKilled)
	require.Equal(t, []process.ID{2, 3}, c.Running())
	c.Heal()
	last := c.Broadcast(2, []byte("without p1"))
	c.Start(1)
	require.NotSame(t, killed, c.Node(1))
	c.AwaitDelivered(last)
	all := slices.DeleteFunc(history(t, c.Node(1), last), func(payload string) bool {
		return payload == "pending" // It may have been in flight.
	})
	require.Equal(t, []string{"before", "without p1"}, all)
}

// After a Stop a process has everything that it had delivered, before it hears of any other.
func TestStop(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	last := c.Broadcast(1, []byte("a"))
	c.AwaitDelivered(last)
	c.Stop()
	require.Empty(t, c.Running())
	require.ErrorIs(t, c.Node(3).Err(), node.ErrClosed)
	c.Start(3)
	require.Equal(t, []string{"a"}, history(t, c.Node(3), last))
}

// After a power failure of all machines, a process delivers the same again.
func TestPowerFailureOfAll(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	var sent []string
	for i := range 5 {
		sent = append(sent, fmt.Sprint(i))
		last := c.Broadcast(process.ID(1+i%3), []byte(sent[i]))
		c.PowerFailure()
		require.Empty(t, c.Running())
		c.Start()
		c.AwaitDelivered(last)
		require.Equal(t, sent, history(t, c.Node(2), last))
	}
}

// A process that receives nothing delivers nothing, though the others hear it.
func TestCutIsOneWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		c.AwaitDelivered(c.Broadcast(1, []byte("a")))
		c.Cut(1, 3)
		c.Cut(2, 3)
		last := c.Broadcast(1, []byte("b"))
		c.AwaitDelivered(last, 1, 2)
		pass(t, 5*time.Second)
		_, next := c.Node(3).Bounds()
		require.Equal(t, last.Instance, next)
		s, err := c.Node(1).Status(t.Context())
		require.NoError(t, err)
		require.Equal(t, next, s.Peers[1].Next, "p1 hears how far p3 is")
		c.Heal()
		c.AwaitDelivered(last)
	})
}

// A leader that is cut off from all others is replaced. Once it is back it follows the new one.
func TestIsolate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 5})
		first := c.AwaitLeader()
		others := without(c.Processes(), first)
		c.Isolate(others[0], first)
		require.NotContains(t, []process.ID{first, others[0]}, c.AwaitLeader(others[1:]...))
		c.Eventually(func() error {
			if c.Node(first).Leader() != 0 {
				return errors.New("it leads without a majority")
			}
			return nil
		})
		last := c.Broadcast(others[1], []byte("a"))
		c.Heal()
		c.AwaitDelivered(last)
		c.AwaitLeader()
	})
}

func without(all []process.ID, one process.ID) (others []process.ID) {
	for _, id := range all {
		if id != one {
			others = append(others, id)
		}
	}
	return others
}

// READ and WRITE take one round trip each, of two seconds.
func TestDelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "paxos", Configure: func(_ process.ID, c *node.Config) {
			c.Options.Omega.Timeout, c.Options.Omega.MaxTimeout = 10*time.Second, time.Minute
		}})
		leader := c.AwaitLeader()
		c.AwaitDelivered(c.Broadcast(leader, []byte("a")))
		for _, from := range c.Processes() {
			for _, to := range without(c.Processes(), from) {
				c.Delay(from, to, time.Second)
			}
		}
		begun := time.Now()
		c.Broadcast(leader, []byte("b"))
		require.Equal(t, 4*time.Second, time.Since(begun))
	})
}

// While two of three shared disks hang nothing is decided, and the processes report why.
func TestStallDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		c.Broadcast(1, []byte("a"))
		c.StallDisk(2)
		c.StallDisk(3)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err := c.Node(1).Broadcast(ctx, []byte("b"))
		require.ErrorIs(t, err, context.DeadlineExceeded)
		c.ResumeDisk(2)
		last := c.Broadcast(1, []byte("c"))
		c.ResumeDisk(3)
		c.AwaitDelivered(last)
		require.Equal(t, []string{"a", "b", "c"}, history(t, c.Node(3), last))
	})
}

var errDisk = errors.New("input/output error")

func TestFailDisk(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	c.Broadcast(1, []byte("a"))
	c.FailDisk(3, errDisk)
	last := c.Broadcast(1, []byte("b"))
	for c.Node(3).Err() == nil { // The others are a majority, so a broadcast may end before p3 fails.
		last = c.Broadcast(1, []byte("c"))
	}
	require.ErrorIs(t, c.AwaitEnd(3), errDisk)
	require.Equal(t, []process.ID{1, 2}, c.Running())
	c.Start(3)
	c.AwaitDelivered(last)
}

func TestVariants(t *testing.T) {
	own, err := seasons.Compose(spring.Season())
	require.NoError(t, err)
	own.Name = "own"
	for name, config := range map[string]nodetest.Config{
		"summer": {Variant: "fall+spring+summer"}, "crash-stop": {Variant: "crash-stop"},
		"table": {Variant: "table"},
		"own":   {Composition: &own}, "alone": {Processes: 1},
	} {
		t.Run(name, func(t *testing.T) {
			c := nodetest.New(t, config)
			c.AwaitDelivered(c.Broadcast(1, []byte("a")))
			if name == "crash-stop" {
				return
			}
			c.Kill(1)
			c.Start(1)
			c.AwaitDelivered(c.Broadcast(1, []byte("b")))
		})
	}
}

func BenchmarkBroadcast(b *testing.B) {
	c := nodetest.New(b, nodetest.Config{})
	for b.Loop() {
		c.Broadcast(1, []byte("a"))
	}
}
