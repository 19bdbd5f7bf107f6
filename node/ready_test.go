package node

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

func TestReadyWithALeaderOnly(t *testing.T) {
	c := newCluster(t, 3, "paxos", nil)
	c.foundAndOpen(1)
	ctx, cancel := context.WithTimeout(c.ctx, time.Millisecond)
	defer cancel()
	require.ErrorIs(t, c.nodes[1].AwaitLeader(ctx), ErrNoLeader)
	require.ErrorIs(t, c.nodes[1].Ready(c.ctx), ErrNoLeader)
	c.open(2, 3)
	require.NoError(t, c.nodes[1].AwaitLeader(c.ctx))
	require.NotZero(t, c.nodes[1].Leader())
	require.Eventually(t, func() bool { return c.nodes[1].Ready(c.ctx) == nil }, guard, time.Millisecond)
	n := c.nodes[1]
	c.close(1)
	require.ErrorIs(t, n.Ready(c.ctx), ErrClosed)
}

func TestReadyWhenItCanServe(t *testing.T) {
	s := Status{Process: 1, Leader: 2, Peers: []Peer{{ID: 2}, {ID: 3}}}
	require.ErrorContains(t, s.ready("paxon members"), "p1 waits to be added")
	s.Configuration = tob.Configuration{Members: []process.ID{2, 3}, Leaving: []process.ID{1}}
	require.ErrorContains(t, s.ready("paxon members"), "p1 is being removed")
	s.Configuration = tob.Configuration{
		Members: []process.ID{2, 3}, Learners: []process.ID{1}, Limits: tob.Agreed{Window: 4},
	}
	require.ErrorContains(t, s.ready("paxon members"), "not connected to the leader p2")
	s.Peers[0].Connected = true
	require.NoError(t, s.ready("paxon members"))
	s.NextBatch, s.Peers[0].Next, s.CatchingUp = 10, 15, true
	require.ErrorContains(t, s.ready("paxon members"), "p1 catches up, and still lacks 5 instances")
	s.Configuration.Members = []process.ID{1, 2, 3}
	require.ErrorContains(t, s.ready("paxon members"), "stop no other process")
	s.CatchingUp = false
	require.NoError(t, s.ready("paxon members"), "its decisions are in flight")
	s.LeftBehind = 7
	require.ErrorContains(t, s.ready("paxon members"), "cannot catch up")
	s.Leader = 0
	require.ErrorIs(t, s.ready("paxon members"), ErrNoLeader)
}
