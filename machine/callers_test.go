package machine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
)

// The habits of callers. All but those with a deadline share one context.
const (
	atOnce       = "plain"     // They call again at once, at the leader.
	withDeadline = "deadline"  // Each call has its own.
	computing    = "computing" // They compute for 20 µs between two calls.
	atFollower   = "follower"
	pausing      = "pausing" // They pause for up to 20 ms, and round trips take 20 ms.
)

// BenchmarkCallers has blocking callers, on real files and links in memory. bench/compare.sh copies this file
// into the commits that it compares.
func BenchmarkCallers(b *testing.B) {
	for _, method := range []string{"Broadcast", "Do"} {
		for _, load := range []struct {
			habit   string
			callers int
		}{
			{atOnce, 1},
			{atOnce, 64},
			{atOnce, 512},
			{withDeadline, 512},
			{computing, 64},
			{atFollower, 512},
			{pausing, 512},
		} {
			b.Run(fmt.Sprint(method, "/", load.habit, "/", load.callers), func(b *testing.B) {
				n, call := calling(b, method, load.habit)
				_, first := n.Bounds()
				waits := measureCalls(b, call, load.habit, load.callers)
				_, next := n.Bounds()
				slices.Sort(waits)
				b.ReportMetric(float64(b.N)/float64(next-first), "calls/instance")
				b.ReportMetric(float64(waits[b.N*99/100]), "p99-ns")
			})
		}
	}
}

// measureCalls makes b.N calls, and returns how long each has taken.
func measureCalls(b *testing.B, method call, habit string, callers int) []time.Duration {
	b.Helper()
	ctx := b.Context()
	waits := make([]time.Duration, b.N)
	var calls atomic.Int64
	var all sync.WaitGroup
	b.ResetTimer()
	for range callers {
		all.Go(func() {
			payload := make([]byte, 128)
			for i := calls.Add(1); i <= int64(b.N); i = calls.Add(1) {
				think(ctx, habit)
				began := time.Now()
				if err := method(ctx, payload); err != nil {
					b.Error(err)
					return
				}
				waits[i-1] = time.Since(began)
			}
		})
	}
	all.Wait()
	b.StopTimer()
	return waits
}

func think(ctx context.Context, habit string) {
	switch habit {
	case pausing:
		_ = wait.For(ctx, rand.N(20*time.Millisecond))
	case computing:
		for began := time.Now(); time.Since(began) < 20*time.Microsecond; {
		}
	}
}

func calling(b *testing.B, method, habit string) (*node.Node, call) {
	b.Helper()
	replicas := map[process.ID]*machine.Replica[*counter]{}
	c := nodetest.New(b, nodetest.Config{Open: func(c node.Config) (n *node.Node, err error) {
		c.Storage, c.Dir = storage.Options{FS: vfs.Default}, b.TempDir()
		if method != "Do" {
			return node.Open(c)
		}
		if replicas[c.Process], err = machine.Open(machine.Config{Node: c}, newCounter()); err != nil {
			return nil, err
		}
		return replicas[c.Process].Node(), nil
	}})
	b.Cleanup(func() { c.Stop() }) // Before the directories go.
	leader := c.AwaitLeader()
	for _, p := range c.Processes() {
		if habit == pausing && p != leader {
			c.Delay(leader, p, 20*time.Millisecond)
		}
	}
	at := leader
	if habit == atFollower {
		at = leader%3 + 1
	}
	send := sending(c.Node(at).Broadcast)
	if method == "Do" {
		send = sending(replicas[at].Do)
	}
	require.NoError(b, send(b.Context(), nil)) // The first call awaits the election.
	if habit != withDeadline {
		return c.Node(at), send
	}
	return c.Node(at), func(_ context.Context, payload []byte) error {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		return send(ctx, payload)
	}
}
