package machine_test

import (
	"bytes"
	"context"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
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

// The newcomer has no backup, and must not take its empty machine for the first state.
func TestAReplicaJoinsAClusterThatBeganOnABackup(t *testing.T) {
	backup, _, _ := backedUp(t)
	founders := beginning(t, backup, map[process.ID]bool{1: true, 2: true, 3: true})
	var member *node.Node
	run(t, nodetest.Config{Spares: 1}, func(c *machine.Config, m *counter) {
		n := &c.Node
		if c.FirstVersion = 1; !n.Join {
			founders(c, m)
			return
		}
		n.Cluster, n.Process, n.Peers, n.Join, n.JoinAs = "", 0, nil, false, nodetest.Address(4)
		n.Joining.Ask = member.Admit
		require.ErrorContains(t, machine.Begin(*c, bytes.NewReader(backup)), "remove join")
	}, func(c *cluster) {
		member = c.Node(2)
		c.do(c.at[1], "a", 3)
		for count := 4; count <= 5; count++ {
			c.Start(4)
			c.do(c.at[4], "a", count)
			c.agree(map[string]int{"a": count}, 1, 4)
			c.PowerFailure(4)
		}
	})
}

func TestAFailedOpenClosesTheListener(t *testing.T) {
	port, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	_, err = machine.Open(machine.Config{Node: node.Config{Listener: port}}, newCounter())
	require.Error(t, err)
	require.ErrorIs(t, port.Close(), net.ErrClosed)
}

func TestANewcomerOfARestoredClusterBeginsWithoutAState(t *testing.T) {
	run(t, nodetest.Config{Spares: 1}, func(c *machine.Config, _ *counter) {
		if c.Node.Join {
			c.Node.Cluster = "shop-restored-77c26341d55d"
		}
	}, func(c *cluster) {
		c.Start(4)
		s, err := c.at[4].Status(c.ctx)
		require.NoError(c.t, err)
		require.Zero(c.t, s.Applied)
	})
}

// No edit has spread the addresses before the first restart, and the variant is not the default.
func TestReplicasOpenFromTheirDirectories(t *testing.T) {
	var member *node.Node
	started := map[process.ID]bool{}
	run(t, nodetest.Config{Variant: "multi", Spares: 1}, func(c *machine.Config, _ *counter) {
		n, id := &c.Node, c.Node.Process
		if started[id] {
			n.Cluster, n.Process, n.Peers, n.Join, n.Variant = "", 0, nil, false, ""
		} else if n.Join {
			n.Cluster, n.Process, n.Peers, n.Join = "", 0, nil, false
			n.JoinAs, n.Joining.Ask = nodetest.Address(4), member.Admit
		}
		started[id] = true
	}, func(c *cluster) {
		restartAll := func() {
			all := c.Running()
			c.PowerFailure(all...)
			for _, id := range all {
				c.Start(id)
			}
		}
		c.do(c.at[1], "a", 1)
		restartAll()
		c.do(c.at[2], "a", 2)
		member = c.Node(2)
		c.Start(4)
		c.do(c.at[4], "a", 3)
		restartAll()
		c.do(c.at[4], "a", 4)
		c.agree(map[string]int{"a": 4}, 1, 2, 3, 4)
	})
}
