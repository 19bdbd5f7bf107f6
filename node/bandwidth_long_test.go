//go:build long

package node_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/internal/tooling/bandwidth"
	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// wired is a cluster with the failover of production, in virtual time.
type wired struct {
	*nodetest.Cluster
	t *testing.T
}

// onLinks runs a test with a rate for some processes. It begins when p1 leads, and nothing is under way.
func onLinks(t *testing.T, rate bandwidth.Rate, limited []process.ID, test func(t *testing.T, c wired)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := wired{t: t, Cluster: nodetest.New(t, nodetest.Config{
			Spares: 1, Patience: 15 * time.Second,
			Configure: func(_ process.ID, c *node.Config) { c.Timeouts.Failover = "doubt" },
			Bandwidth: func(id process.ID) (up, down int64) {
				if !slices.Contains(limited, id) {
					return 0, 0
				}
				return int64(rate), int64(rate)
			},
		})}
		c.distance(500 * time.Microsecond)
		pass(time.Second)
		for range 20 { // The leader needs no READ from then on.
			c.AwaitDelivered(c.Broadcast(1, nil))
		}
		require.EqualValues(t, 1, c.AwaitLeader())
		test(t, c)
	})
}

// pass lets virtual time pass.
func pass(d time.Duration) { _ = wait.For(context.Background(), d) }

// distance sets the round trip of all links.
func (c wired) distance(roundTrip time.Duration) {
	for _, from := range c.Processes() {
		for _, to := range c.Processes() {
			if from != to {
				c.Delay(from, to, roundTrip/2)
			}
		}
	}
}

// received returns a function that tells what a process has received since.
func (c wired) received(id process.ID) func() int {
	_, before := c.Carried(id)
	return func() int {
		_, now := c.Carried(id)
		return int(now - before)
	}
}

// load submits messages with a mean distance, and returns their latencies in the order of delivery.
func (c wired) load(at process.ID, size int, distance, lasts time.Duration) (took []time.Duration) {
	var mu sync.Mutex
	var pending sync.WaitGroup
	m, random := tob.Broadcast{Payload: make([]byte, size)}, rand.New(rand.NewPCG(1, 1))
	for end := time.Now().Add(lasts); time.Now().Before(end); {
		begun := time.Now()
		pending.Add(1)
		require.NoError(c.t, c.Node(at).Submit(c.t.Context(), m, func(tob.Outcome) {
			mu.Lock()
			defer mu.Unlock()
			took = append(took, time.Since(begun))
			pending.Done()
		}))
		pass(time.Duration(random.Int64N(int64(2 * distance))))
	}
	pending.Wait()
	return took
}

func TestLongMessagesPassOnceAndDeposeNobody(t *testing.T) {
	const size, count, rate = 4 << 20, 5, 100 * bandwidth.Mbit
	onLinks(t, rate, []process.ID{1, 2, 3}, func(t *testing.T, c wired) {
		t.Helper()
		changes, second, third := c.Node(2).LeaderChanges(), c.received(2), c.received(3)
		begun := time.Now()
		for range count {
			c.Broadcast(1, make([]byte, size))
		}
		require.InEpsilon(t, rate.Time(2*count*size), time.Since(begun), 0.05)
		pass(time.Second) // Repetitions would follow.
		require.Equal(t, changes, c.Node(2).LeaderChanges())
		require.InEpsilon(t, count*size, second(), 0.01)
		require.InEpsilon(t, count*size, third(), 0.01)
	})
}

// The load takes half of the line, so the follower needs as long as it was away.
func TestAFollowerOnAHalfLoadedLineCatchesUp(t *testing.T) {
	const size, rate, away = 16 << 10, 20 * bandwidth.Mbit, 2 * time.Second
	onLinks(t, rate, []process.ID{3}, func(t *testing.T, c wired) {
		t.Helper()
		c.Stop(3)
		c.load(1, size, 2*rate.Time(size), away)
		c.Start(3)
		c.load(1, size, 2*rate.Time(size), away*3/2)
		begun := time.Now()
		c.AwaitDelivered(c.Broadcast(1, nil))
		require.Less(t, time.Since(begun), 100*time.Millisecond)
	})
}

func TestAnIdleCatchUpMovesEachByteOnce(t *testing.T) {
	const size, count, rate = 64 << 10, 128, 20 * bandwidth.Mbit
	onLinks(t, rate, []process.ID{3}, func(t *testing.T, c wired) {
		t.Helper()
		c.Stop(3)
		var last tob.Position
		for range count {
			last = c.Broadcast(1, make([]byte, size))
		}
		third, begun := c.received(3), time.Now()
		c.Start(3)
		c.AwaitDelivered(last)
		require.InEpsilon(t, rate.Time(count*size), time.Since(begun), 0.2)
		pass(time.Second)
		require.InEpsilon(t, count*size, third(), 0.15)
	})
}

// The heartbeats of the other members must not make it ask them as well.
func TestANewcomerGetsEachByteOnce(t *testing.T) {
	const size, count = 1 << 20, 3
	onLinks(t, 20*bandwidth.Mbit, []process.ID{4}, func(t *testing.T, c wired) {
		t.Helper()
		for range count {
			c.Broadcast(1, make([]byte, size))
		}
		fourth := c.received(4)
		c.Start(4)
		_, err := c.Node(1).Edit(t.Context(),
			node.Edit{Add: []process.ID{4}, Addresses: map[process.ID]string{4: nodetest.Address(4)}})
		require.NoError(t, err)
		pass(time.Second)
		require.InEpsilon(t, count*size, fourth(), 0.15)
	})
}

// The pace follows a round trip that grows, and one that shrinks.
func TestAMessageTakesItsRoundTripsUnderLoad(t *testing.T) {
	for at, trips := range map[process.ID]int{1: 1, 2: 2} {
		onLinks(t, 0, nil, func(t *testing.T, c wired) {
			t.Helper()
			for _, ms := range []int{25, 100, 25} {
				trip := time.Duration(ms) * time.Millisecond
				c.distance(trip)
				least := time.Duration(trips) * trip
				took := c.load(at, 128, time.Second/20_000, 12*trip)
				took = slices.Sorted(slices.Values(took[len(took)*3/4:]))
				require.LessOrEqual(t, took[len(took)/2], least*105/100, "p50 at %v", at)
				require.LessOrEqual(t, took[len(took)*99/100], least*115/100, "p99 at %v", at)
			}
		})
	}
}

// Each round takes longer than the longest back-off of the defaults.
func TestRivalsChangeALongValueOnThinLinks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var spare node.Config // The registers take the links and disks of the spares.
		c := nodetest.New(t, nodetest.Config{
			Processes: 1, Spares: 3,
			Bandwidth: func(process.ID) (up, down int64) { return 20e6, 20e6 },
			Open: func(c node.Config) (*node.Node, error) {
				if spare = c; c.Process > 1 {
					return nil, errors.ErrUnsupported
				}
				return node.Open(c)
			},
		})
		var all []*node.Registers
		for p := range process.ID(3) {
			require.ErrorIs(t, c.TryStart(p+2), errors.ErrUnsupported)
			r, err := node.OpenRegisters(node.RegistersConfig{
				Cluster: "c", Process: p + 1, Dir: "r", Network: spare.Network, Storage: spare.Storage,
				Log: "error", Peers: map[process.ID]string{1: "a:1", 2: "b:1", 3: "c:1"}, AutoInit: true,
			})
			require.NoError(t, err)
			t.Cleanup(func() { require.NoError(t, r.Close()) })
			all = append(all, r)
		}
		pass(time.Second)
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		var group sync.WaitGroup
		errs := make([]error, len(all))
		for i, r := range all {
			group.Go(func() { _, errs[i] = r.Change(ctx, "k", caspaxos.Set{Value: make([]byte, 1<<20-100)}) })
		}
		group.Wait()
		require.NoError(t, errors.Join(errs...))
	})
}
