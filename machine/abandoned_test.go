package machine_test

import (
	"context"
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

func liveObjects() int64 {
	runtime.GC()
	runtime.GC() // A sync.Pool keeps its objects for one more collection.
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapObjects)
}

// giveUp makes some waves of calls that share a context, and cancels each wave once it blocks.
func giveUp(t *testing.T, method call, waves int) {
	t.Helper()
	const callers = 3
	for range waves {
		ctx, cancel := context.WithCancel(t.Context())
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
	const room, waves = 64, 1000
	for _, name := range []string{"Broadcast", "Do"} {
		synctest.Test(t, func(t *testing.T) {
			var methods [4]call
			c := nodetest.New(t, nodetest.Config{Open: func(c node.Config) (*node.Node, error) {
				c.Options.Limits.Pending = room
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
			require.NoError(t, methods[1](t.Context(), []byte{1}))
			c.Isolate(1)
			giveUp(t, methods[1], room) // The process still believes in its leader, so these fill its room.
			<-time.After(5 * time.Second)
			require.Zero(t, c.Node(1).Leader())

			before := liveObjects()
			giveUp(t, methods[1], waves)
			assert.Less(t, liveObjects()-before, int64(waves), "%s keeps an object for each wave", name)

			c.Heal()
			require.NoError(t, methods[1](t.Context(), []byte{1}))
		})
	}
}
