//go:build long

package node_test

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// Three processes become five, two are replaced, the first three leave, and a lost disk is replaced.
func TestMembersChangeUnderLoad(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Spares: 6})
	c.Start(4, 5)
	acknowledged := map[tob.Position]string{}
	stage := func(at process.ID, change func()) {
		ctx, stop := context.WithCancel(t.Context())
		var load sync.WaitGroup
		load.Go(func() {
			for n := c.Node(at); ctx.Err() == nil; {
				payload := fmt.Sprint("m", len(acknowledged))
				position, err := n.Broadcast(t.Context(), []byte(payload))
				if err != nil {
					t.Error(err)
					return
				}
				acknowledged[position] = payload
			}
		})
		defer load.Wait()
		defer stop()
		change()
	}
	stage(3, func() { mustEdit(t, c.Node(1), adding([]process.ID{4, 5})) })
	stage(2, func() {
		c.Start(6, 7)
		mustEdit(t, c.Node(4), adding([]process.ID{6, 7}, 4, 5))
	})
	stage(6, func() {
		c.Start(8)
		now := mustEdit(t, c.Node(7), adding([]process.ID{8}, 1, 2, 3))
		require.Equal(t, []process.ID{6, 7, 8}, now.Members)
	})
	for id := range process.ID(5) {
		require.ErrorIs(t, c.AwaitEnd(id+1), node.ErrRemoved)
	}
	stage(7, func() {
		c.Kill(6)
		c.Start(9) // Its peers are the founders, which are gone.
		mustEdit(t, c.Node(8), adding([]process.ID{9}, 6))
	})
	c.PowerFailure(7, 8, 9)
	c.Start(8, 9)
	last := c.Broadcast(9, []byte("last"))
	acknowledged[last] = "last"
	for _, id := range c.Running() {
		require.Equal(t, acknowledged, payloadsOf(t, c.Node(id), last))
	}
}

func TestMemberThatWasAwayMeetsOnlyStrangers(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Spares: 2})
	c.Stop(3)
	c.Start(4, 5)
	mustEdit(t, c.Node(1), adding([]process.ID{4, 5}, 1, 2))
	require.ErrorIs(t, c.AwaitEnd(2), node.ErrRemoved)
	c.Stop(5)
	c.Start(3)
	c.AwaitDelivered(c.Broadcast(3, []byte("needs p3 and p4")), 4)
}
