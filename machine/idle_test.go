package machine_test

import (
	"bytes"
	"runtime"
	"testing"
	"testing/synctest"
	"weak"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

// echoing returns each command.
type echoing struct{ machine.Machine }

func (echoing) Apply(c machine.Command) []byte { return c.Bytes }

// replicaOf opens a cluster of one process.
func replicaOf[M machine.Machine](t *testing.T, m M) (r *machine.Replica[M]) {
	t.Helper()
	nodetest.New(t, nodetest.Config{Processes: 1, Open: func(c node.Config) (_ *node.Node, err error) {
		r, err = machine.Open(machine.Config{Node: c}, m)
		require.NoError(t, err)
		return r.Node(), nil
	}})
	return r
}

func TestAnIdleReplicaHoldsNoResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := replicaOf(t, echoing{newCounter()})
		result, err := r.Do(t.Context(), make([]byte, 1<<10))
		require.NoError(t, err)
		value := weak.Make(&result.Value[0])
		synctest.Wait()
		runtime.GC()
		require.Nil(t, value.Value())
	})
}

// filling returns one stored value, which a command that is not empty first fills with its byte.
type filling struct {
	machine.Machine
	value []byte
}

func (m filling) Apply(c machine.Command) []byte {
	if len(c.Bytes) > 0 {
		copy(m.value, bytes.Repeat(c.Bytes, len(m.value)))
	}
	return m.value
}

// The event loop is held, so that one batch has the commands. Each caller wipes its result.
func TestEqualResultsOfABatchAreCopiedOneAtATime(t *testing.T) {
	const commands, valueBytes = 400, 256 << 10
	synctest.Test(t, func(t *testing.T) {
		r := replicaOf(t, filling{newCounter(), make([]byte, valueBytes)})
		before := liveBytes()
		released := make(chan struct{})
		go r.Node().Post(func() { <-released })
		synctest.Wait()
		var live, right int
		for i := range commands {
			letter := []byte{'a' + byte(i/(commands/2))}
			var command []byte
			if i%(commands/2) == 0 {
				command = letter
			}
			require.NoError(t, r.Submit(t.Context(), command, func(result machine.Result, _ error) {
				if i == commands/2 {
					live = liveBytes() - before
				}
				if bytes.Count(result.Value, letter) == valueBytes {
					right++
				}
				clear(result.Value)
			}))
		}
		close(released)
		_, err := r.Do(t.Context(), nil)
		require.NoError(t, err)
		require.Equal(t, commands, right)
		require.Less(t, live, commands*valueBytes/4)
	})
}

func liveBytes() int {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}
