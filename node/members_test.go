package node

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/caspaxos"
	"paxon/internal/wait"
	"paxon/process"
)

// After a refused edit there is no link to the process that it would have added.
func TestRefusedEdit(t *testing.T) {
	c := newRegistersCluster(t, nil)
	edit := Edit{
		Propose: []process.ID{9}, Abstain: c.members,
		Addresses: map[process.ID]string{9: "127.0.0.1:1"},
	}
	_, err := c.running[1].Edit(c.ctx, edit)
	var unled *UnledError
	require.ErrorAs(t, err, &unled)
	status, err := c.running[1].Status(c.ctx)
	require.NoError(t, err)
	require.NotContains(t, status.Links.Peers, process.ID(9))
	edit.Abstain = nil
	_, err = c.running[1].Edit(c.ctx, edit)
	require.NoError(t, err)
	status, err = c.running[1].Status(c.ctx)
	require.NoError(t, err)
	require.Contains(t, status.Links.Peers, process.ID(9))
}

// Concurrent edits at one process are made one after the other.
func TestEditsAtOneProcess(t *testing.T) {
	t.Parallel()
	c := newRegistersCluster(t, nil)
	c.open(4, 5, 6)
	var g errgroup.Group
	for id := process.ID(4); id <= 6; id++ {
		g.Go(func() error {
			addresses := map[process.ID]string{id: c.relays[id].Address()}
			_, err := c.running[1].Edit(c.ctx, Edit{Add: []process.ID{id}, Addresses: addresses})
			return err
		})
	}
	require.NoError(t, g.Wait())
	for now := (caspaxos.Configuration{}); len(now.Acceptors()) < 6 || len(now.Proposers) < 6; {
		c.leaveTheProcessor()
		status, err := c.running[1].Status(c.ctx)
		require.NoError(t, err)
		now = status.Configuration
	}
	require.True(t, c.running[1].editing.TryAcquire(1))
	ctx, cancel := context.WithCancel(c.ctx)
	cancel()
	_, err := c.running[1].Edit(ctx, Edit{Remove: []process.ID{6}})
	require.ErrorIs(t, err, ErrReconfiguring, "it has not begun")
}

// settled waits until no change of acceptors is under way at p1, and returns the acceptors.
func (c *registersCluster) settled() []process.ID {
	c.t.Helper()
	for {
		now, err := c.running[1].Configuration(c.ctx)
		require.NoError(c.t, err)
		if len(now.Target) == 0 {
			return now.Acceptors()
		}
		c.leaveTheProcessor()
	}
}

// leaveTheProcessor comes between two polls. Otherwise the test and the polled event loop wake each other
// without end, and starve the other processes of the cluster on one processor.
func (c *registersCluster) leaveTheProcessor() {
	c.t.Helper()
	require.NoError(c.t, wait.For(c.ctx, time.Millisecond))
}

// An edit has stored the addresses of all. Then p2 moves while p3 is down, and only its own file says so.
func TestAnAcceptorMovesWithoutAQuorum(t *testing.T) {
	c := newRegistersCluster(t, nil)
	at := map[process.ID]string{4: c.relays[4].Address()}
	_, err := c.running[1].Edit(c.ctx, Edit{Propose: []process.ID{4}, Addresses: at})
	require.NoError(t, err)
	c.close(2, 3)
	c.relays[2] = c.relays[5]
	c.open(2)
	_, err = c.running[1].Edit(c.ctx, Edit{Abstain: []process.ID{4}})
	require.NoError(t, err)
}
