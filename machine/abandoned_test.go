package machine_test

import (
	"context"
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"weak"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

// isolatedRoom is how many requests may be pending at an isolated process.
const isolatedRoom = 64

// whileIsolated runs a test for Broadcast and for Do of p1, which has just lost its links. That process still
// believes in its leader, so it accepts requests.
func whileIsolated(t *testing.T, test func(t *testing.T, c *nodetest.Cluster, method call)) {
	t.Helper()
	for _, name := range []string{"Broadcast", "Do"} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, method := clusterFor(t, name)
				require.NoError(t, method(t.Context(), []byte{1}))
				c.Isolate(1)
				test(t, c, method)
			})
		})
	}
}

// clusterFor returns a cluster, and the named method of p1.
func clusterFor(t *testing.T, name string) (*nodetest.Cluster, call) {
	t.Helper()
	var methods [4]call
	c := nodetest.New(t, nodetest.Config{Open: func(c node.Config) (*node.Node, error) {
		c.Options.Limits.Pending = isolatedRoom
		if name == "Broadcast" {
			n, err := node.Open(c)
			methods[c.Process] = sending(n.Broadcast)
			return n, err
		}
		r, err := machine.Open(machine.Config{Node: c}, newCounter())
		require.NoError(t, err)
		t.Cleanup(func() { _ = r.Close() })
		methods[c.Process] = sending(r.Do)
		return r.Node(), nil
	}})
	return c, methods[1]
}

func liveObjects() int64 {
	runtime.GC()
	runtime.GC() // A sync.Pool keeps its objects for one more collection.
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapObjects)
}

// giveUp makes some waves of calls that share a context, and cancels each wave once it blocks.
func giveUp(parent context.Context, t *testing.T, method call, waves int) {
	t.Helper()
	const callers = 3
	for range waves {
		ctx, cancel := context.WithCancel(parent)
		var all sync.WaitGroup
		for range callers {
			all.Go(func() { assert.ErrorIs(t, method(ctx, []byte{1}), context.Canceled) })
		}
		synctest.Wait()
		cancel()
		all.Wait()
	}
}

func TestCallersThatGiveUpWithoutALeaderTakeBoundedMemory(t *testing.T) {
	const waves = 1000
	whileIsolated(t, func(t *testing.T, c *nodetest.Cluster, method call) {
		t.Helper()
		giveUp(t.Context(), t, method, isolatedRoom)
		<-time.After(5 * time.Second)
		require.Zero(t, c.Node(1).Leader())

		before := liveObjects()
		giveUp(t.Context(), t, method, waves)
		assert.Less(t, liveObjects()-before, int64(waves), "each wave has left an object")

		c.Heal()
		require.NoError(t, method(t.Context(), []byte{1}))
	})
}

// holdLoop keeps the event loop busy until release is called. The calls of that time share one answer.
func holdLoop(n *node.Node) (release func()) {
	released := make(chan struct{})
	n.Post(func() { <-released })
	synctest.Wait()
	return func() { close(released) }
}

func TestCallersThatGiveUpLeaveNoContextBehind(t *testing.T) {
	type key struct{}
	whileIsolated(t, func(t *testing.T, c *nodetest.Cluster, method call) {
		t.Helper()
		value := new([1024]byte)
		kept := weak.Make(value)
		release := holdLoop(c.Node(1))
		giveUp(context.WithValue(t.Context(), key{}, value), t, method, 1)
		release()
		synctest.Wait()
		runtime.GC()
		assert.Nil(t, kept.Value())
	})
}

// A program that takes context.Canceled for an orderly end must still learn why its process has stopped.
func TestACancelAfterTheStopDoesNotHideIt(t *testing.T) {
	const callers = 32
	whileIsolated(t, func(t *testing.T, c *nodetest.Cluster, method call) {
		t.Helper()
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		release := holdLoop(c.Node(1))
		var all sync.WaitGroup
		for range callers {
			all.Go(func() {
				err := method(ctx, []byte{1})
				cancel()
				assert.ErrorIs(t, err, node.ErrClosed)
			})
		}
		synctest.Wait()
		release()
		synctest.Wait()
		c.Stop(1)
		all.Wait()
	})
}
