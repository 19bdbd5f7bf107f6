//go:build long

package node_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/disks"
	"paxon/process"
)

// With Summer one process is enough, also to give the name of a dead one away.
func TestJoinsOnSharedDisks(t *testing.T) {
	t.Parallel()
	grow(t, "fall+summer", func(machine process.ID, c *node.Config) {
		if c.Variant = "fall+summer"; machine == 5 {
			c.Name = "m4"
		} else if machine == 6 {
			c.Variant = ""
		}
	}, func(g *growing) {
		require.ErrorContains(g.t, g.TryStart(6), "disks: none for fall+summer")
		usual, foreign := g.change, []string{g.t.TempDir(), g.t.TempDir(), g.t.TempDir()}
		g.change = func(p process.ID, c *node.Config) { usual(p, c); c.Disks = foreign }
		require.ErrorAs(g.t, g.TryStart(4), new(*disks.UnformattedError))
		require.NoError(g.t, disks.Format("test", foreign))
		require.ErrorContains(g.t, g.TryStart(4), "disks: those of the set")
		g.change = usual
		g.unchanged()
		before := g.Broadcast(1, []byte("before"))
		g.Start(4)
		g.await(4, "1 2 3 4:m4")
		g.Kill(2, 3, 4)
		g.Start(5)
		g.await(5, "1 2 3 5:m4")
		g.Kill(1)
		g.Broadcast(5, []byte("alone"))
		g.AwaitDelivered(before, 5)
	})
}
