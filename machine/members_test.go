package machine_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// p3 is away while p1 and p2 are replaced. The newcomers get the state, the sessions and the members by an
// image, and so does p3, from processes that it has never heard of.
func TestReplicasAreReplaced(t *testing.T) {
	run(t, nodetest.Config{Spares: 2}, nil, func(c *cluster) {
		session, err := c.at[1].Session(c.ctx)
		require.NoError(c.t, err)
		ticket := session.Ticket()
		c.do(session, "once", 1)
		c.Stop(3)
		c.do(c.at[2], "a", 1)
		c.truncate(1, 2)

		c.Start(4, 5)
		_, err = c.Node(2).Edit(c.ctx, node.Edit{
			Add: []process.ID{4, 5}, Remove: []process.ID{1, 2},
			Addresses: map[process.ID]string{4: nodetest.Address(4), 5: nodetest.Address(5)},
		})
		require.NoError(c.t, err)
		require.ErrorIs(c.t, c.AwaitEnd(1), node.ErrRemoved)
		c.do(c.at[5], "a", 2)
		c.truncate(4)
		c.Stop(5)
		c.Start(3)

		session, err = c.at[4].Resume(ticket)
		require.NoError(c.t, err)
		c.do(session, "once", 1)
		c.agree(map[string]int{"once": 1, "a": 2}, 3, 4)
		now, err := c.Node(3).Configuration(c.ctx)
		require.NoError(c.t, err)
		require.Equal(c.t, []process.ID{3, 4, 5}, now.Members)
	})
}
