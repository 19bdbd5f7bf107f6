package machine_test

import (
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

func TestAnIdleReplicaHoldsNoResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r *machine.Replica[echoing]
		nodetest.New(t, nodetest.Config{Processes: 1, Open: func(c node.Config) (_ *node.Node, err error) {
			r, err = machine.Open(machine.Config{Node: c}, echoing{newCounter()})
			require.NoError(t, err)
			return r.Node(), nil
		}})
		result, err := r.Do(t.Context(), make([]byte, 1<<10))
		require.NoError(t, err)
		value := weak.Make(&result.Value[0])
		synctest.Wait()
		runtime.GC()
		require.Nil(t, value.Value())
	})
}
