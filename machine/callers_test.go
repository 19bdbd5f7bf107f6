package machine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
)

// BenchmarkCallers has blocking callers at the leader, on real files and links in memory. Pausing callers
// have round trips of 20 ms.
func BenchmarkCallers(b *testing.B) {
	for _, kind := range []string{"Broadcast", "deadline", "Do", "pausing"} {
		for _, callers := range []int{1, 64, 512} {
			b.Run(fmt.Sprint(kind, "/", callers), func(b *testing.B) {
				n, call := calling(b, kind)
				_, first := n.Bounds()
				var calls, waited atomic.Int64
				var all sync.WaitGroup
				b.ResetTimer()
				for range callers {
					all.Go(func() {
						for payload := make([]byte, 128); calls.Add(1) <= int64(b.N); {
							if kind == "pausing" {
								_ = wait.For(b.Context(), rand.N(20*time.Millisecond))
							}
							began := time.Now()
							assert.NoError(b, call(payload))
							waited.Add(int64(time.Since(began)))
						}
					})
				}
				all.Wait()
				b.StopTimer()
				_, next := n.Bounds()
				b.ReportMetric(float64(b.N)/float64(next-first), "calls/instance")
				b.ReportMetric(float64(waited.Load())/float64(b.N), "ns/call")
			})
		}
	}
}

func calling(b *testing.B, kind string) (*node.Node, func(payload []byte) error) {
	b.Helper()
	replicas := map[process.ID]*machine.Replica[*counter]{}
	c := nodetest.New(b, nodetest.Config{Open: func(c node.Config) (n *node.Node, err error) {
		c.Storage, c.Dir = storage.Options{FS: vfs.Default}, b.TempDir()
		if kind != "Do" {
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
		if kind == "pausing" && p != leader {
			c.Delay(leader, p, 20*time.Millisecond)
		}
	}
	n, r := c.Node(leader), replicas[leader]
	return n, func(payload []byte) (err error) {
		ctx := context.Background()
		if kind == "deadline" {
			var cancel func()
			ctx, cancel = context.WithTimeout(ctx, time.Minute)
			defer cancel()
		}
		if r != nil {
			_, err = r.Do(ctx, payload)
		} else {
			_, err = n.Broadcast(ctx, payload)
		}
		return err
	}
}
