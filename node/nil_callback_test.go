package node_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// Each kind of call submits more messages than the process has room for, so their room must come back.
func TestMessagesWithoutACallbackAreDelivered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const room, rounds, kinds = 8, 20, 4
		c := nodetest.New(t, nodetest.Config{Configure: func(_ process.ID, c *node.Config) {
			c.Options.Limits.Pending = room
		}})
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		n := c.Node(1)
		name, err := n.NewClient(ctx)
		require.NoError(t, err)
		for i := range uint64(rounds) {
			require.NoError(t, n.Submit(ctx, tob.Broadcast{}, nil))
			require.NoError(t, n.SubmitSigned(ctx, tob.Broadcast{}, nil, nil))
			_, err = n.SubmitAll(ctx, [][]byte{{1}}, nil)
			require.NoError(t, err)
			_, err = n.SubmitAllAs(ctx, name, i+1, [][]byte{{1}}, nil)
			require.NoError(t, err)
		}
		c.Broadcast(1, nil)
		synctest.Wait()
		status, err := n.Status(ctx)
		require.NoError(t, err)
		require.EqualValues(t, rounds*kinds+1, status.Delivered)
	})
}

func TestChangesWithoutACallbackAreMade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const room, changes = 8, 20
		var r *node.Registers
		open := func(c node.RegistersConfig) (_ *node.Registers, err error) {
			c.Options = new(caspaxos.DefaultOptions())
			c.Options.Limits.Pending = room
			r, err = node.OpenRegisters(c)
			return r, err
		}
		nodetest.New(t, nodetest.Config{Processes: 1, OpenRegisters: open})
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for range changes {
			require.NoError(t, r.Submit(ctx, "key", caspaxos.Append{Value: []byte{1}}, nil))
		}
		last, err := r.Change(ctx, "key", caspaxos.Append{Value: []byte{1}})
		require.NoError(t, err)
		require.Len(t, last.State.Value, changes+1)
	})
}
