package machine_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

// The newcomer knows neither its number nor the cluster, and the history that it lacks is truncated.
func TestAReplicaJoinsByAnImage(t *testing.T) {
	var member *node.Node
	sessions := 7
	run(t, nodetest.Config{Spares: 1}, func(c *machine.Config, _ *counter) {
		if n := &c.Node; n.Join {
			n.Cluster, n.Process, n.Peers, n.Join = "", 0, nil, false
			n.JoinAs, n.Name, c.Sessions = nodetest.Address(4), "new", sessions
			n.Joining.Ask = func(ctx context.Context, a node.Applicant) (node.Ticket, error) {
				return member.Admit(ctx, a)
			}
		}
	}, func(c *cluster) {
		member = c.Node(2)
		c.do(c.at[1], "a", 1)
		c.truncate(1, 2, 3)
		require.ErrorContains(c.t, c.TryStart(4), "sessions=7")
		require.Len(c.t, member.Members(), 3)

		sessions = 0
		for count := 2; count <= 3; count++ {
			c.Start(4)
			require.NoError(c.t, c.Node(4).AwaitMembers(c.ctx, func(all []node.Member) bool {
				return len(all) == 4 && all[3].Role == node.RoleMember && all[3].Name == "new"
			}))
			c.do(c.at[4], "a", count)
			c.agree(map[string]int{"a": count}, 1, 4)
			c.PowerFailure(4)
		}
	})
}
