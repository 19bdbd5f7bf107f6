package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// view expects View to call its function.
func view(t *testing.T, r *machine.Replica[*counter], see func(*counter)) tob.Position {
	t.Helper()
	at, err := r.View(see)
	require.NoError(t, err)
	return at
}

func TestViewAtARemovedReplicaFails(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[3], "a", 1)
		_, err := c.Node(1).Edit(c.ctx, node.Edit{Remove: []process.ID{3}})
		require.NoError(c.t, err)
		require.ErrorIs(c.t, c.AwaitEnd(3), node.ErrRemoved)
		<-c.at[3].Done()
		_, err = c.at[3].View(nil)
		require.ErrorIs(c.t, err, node.ErrRemoved)
	})
}

func TestViewWithoutAStateFails(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[3], "a", 1)
		c.truncate(1, 2, 3)
		c.Isolate(3)
		c.empty(3)
		_, err := c.at[3].View(nil)
		require.ErrorIs(c.t, err, machine.ErrNoState)

		c.Heal()
		c.pass(10 * time.Second)
		view(c.t, c.at[3], func(m *counter) { require.Equal(c.t, 1, m.counts["a"]) })
	})
}
