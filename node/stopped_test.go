package node

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// After a Close a process starts with everything that it had delivered, without any other process.
func TestAStoppedProcessHasItsHistoryAlone(t *testing.T) {
	c := newCluster(t, 3, "paxos", nil)
	c.open()
	sent := c.load("message", 2, 30)
	before := c.requireSame(sent)
	c.close()
	for range 2 {
		c.open(3)
		require.Equal(t, before, c.delivered(3, sent))
		c.close(3)
	}
}

// An application whose state is wrong stops its process, and the others go on.
func TestAnApplicationFailsItsProcess(t *testing.T) {
	t.Parallel()
	wrong := errors.New("the accounts do not add up")
	var failing atomic.Pointer[Node]
	c := newCluster(t, 3, "paxos", func(c *Config) {
		if c.Process == 2 {
			c.Deliver = func(d Delivery) {
				if string(d.Payload) == "wrong" {
					failing.Load().Fail(wrong)
				}
			}
		}
	})
	c.open()
	n := c.nodes[2]
	failing.Store(n)
	c.broadcast(1, "right", "wrong")
	<-n.Done()
	require.EqualError(t, n.Err(), "node: p2 has stopped: the accounts do not add up")
	require.ErrorIs(t, n.Healthy(c.ctx), wrong)
	_, err := n.Broadcast(c.ctx, []byte("no more"))
	require.ErrorIs(t, err, wrong)
	require.ErrorIs(t, n.Close(), wrong)
	c.broadcast(3, "the others go on")
	c.edit(2, func(c *Config) { c.Deliver = nil })
	c.open(2)
	c.requireSame(3)
}
