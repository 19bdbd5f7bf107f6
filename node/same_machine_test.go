package node_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/secure/credentials"
	"paxon/process"
)

// onMachines gives each new process the file of a founder, with the address of some founder as joinAs.
func onMachines(founders map[process.ID]process.ID) func(process.ID, *node.Config) {
	return func(id process.ID, c *node.Config) {
		if founder := founders[id]; founder != 0 {
			delete(c.Peers, id)
			c.Join = false
			c.JoinAs = c.Peers[founder]
			*c = c.Joined()
		}
	}
}

// addingAt adds a process at the address of a founder.
func addingAt(founder, added process.ID, removed ...process.ID) node.Edit {
	return node.Edit{Add: ids{added}, Remove: removed, Addresses: book{added: nodetest.Address(founder)}}
}

// requireNoMoreRefusals fails if the counter behind an alert keeps rising.
func requireNoMoreRefusals(t *testing.T, refusals func() uint64) {
	t.Helper()
	const severalDials = 5 * time.Second
	<-time.After(severalDials)
	before := refusals()
	<-time.After(severalDials)
	require.Equal(t, before, refusals())
}

// The edit spells the address otherwise than the files, so only p4's answer shows that p3 is gone from there.
func TestNobodyKeepsDiallingAFounderWhoseMachineIsUsedAgain(t *testing.T) {
	for _, withTLS := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			certificates := credentials.Dir(t.TempDir())
			require.NoError(t, certificates.Make("test", ids{1, 2, 3, 4}, 0))
			c := nodetest.New(t, nodetest.Config{Spares: 1, Configure: func(id process.ID, c *node.Config) {
				onMachines(map[process.ID]process.ID{4: 3})(id, c)
				if withTLS {
					c.TLS = certificates.TLS(id)
				}
			}})
			c.Broadcast(3, nil)
			c.Kill(3)
			mustEdit(t, c.Node(1), node.Edit{Remove: ids{3}})
			c.Start(4)
			mustEdit(t, c.Node(1), node.Edit{Add: ids{4}, Addresses: book{4: "alias:1"}})
			c.Stop(1, 2, 4)
			c.Start(1, 4)
			c.Broadcast(4, nil)
			requireNoMoreRefusals(t, func() uint64 {
				s, err := c.Node(4).Status(t.Context())
				require.NoError(t, err)
				return s.Links.Refused
			})
		})
	}
}

func TestAWaitingReplacementPassesTheAddressOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		configure := onMachines(map[process.ID]process.ID{5: 3})
		c := nodetest.New(t, nodetest.Config{Spares: 2, Configure: configure})
		c.Broadcast(3, nil)
		c.Kill(3)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := c.Node(1).Edit(ctx, addingAt(3, 4, 3))
		require.ErrorIs(t, err, context.DeadlineExceeded)
		c.Start(5)
		mustEdit(t, c.Node(1), addingAt(3, 5, 4))
		c.Kill(1)
		c.Broadcast(5, nil)
	})
}

func TestRegistersGiveANewProcessOnlyTheAddressOfOneThatLeaves(t *testing.T) {
	config := nodetest.Config{Configure: onMachines(map[process.ID]process.ID{4: 3})}
	withRegisters(t, config, func(t *testing.T, c *keyed) {
		t.Helper()
		c.Kill(3)
		c.start("first", 4)
		for _, wrong := range []node.Edit{
			addingAt(3, 4), addingAt(3, 4, 2), addingAt(2, 4, 3), addingAt(1, 4),
		} {
			_, err := c.at[1].Edit(t.Context(), wrong)
			require.ErrorContains(t, err, "an address of its own")
		}
		c.edit(1, node.Edit{Remove: ids{3}})
		c.edit(1, addingAt(3, 4))
		c.Stop()
		c.start("first", 1, 4)
		require.NoError(t, c.set(4, 1, time.Second))
		requireNoMoreRefusals(t, func() uint64 { return c.status(4).Links.Refused })
	})
}

func TestTheMachineOfAFounderWithoutANameJoinsAfterItsRemoval(t *testing.T) {
	grow(t, "", func(machine process.ID, c *node.Config) {
		if machine == 4 {
			c.JoinAs = nodetest.Address(3)
		}
	}, func(g *growing) {
		g.Broadcast(3, nil)
		g.Kill(3)
		require.ErrorContains(g.t, g.TryStart(4), `first run "paxon members remove 3"`)
		mustEdit(g.t, g.Node(1), node.Edit{Remove: ids{3}})
		g.Start(4)
		g.await(1, "1 2 4:m4")
	})
}

func TestErrorsNameTheCommandOfTheProgram(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 1, Configure: func(_ process.ID, c *node.Config) {
			c.MembersCommand = "shop members"
		}})
		c.Start(4)
		<-time.After(time.Second)
		require.ErrorContains(t, c.Node(4).Ready(t.Context()), "see shop members")
		s, err := c.Node(4).Status(t.Context())
		require.NoError(t, err)
		require.Contains(t, s.Links.Peers[1].Problem, `"shop members add"`)
	})
}
