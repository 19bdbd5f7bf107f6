package node_test

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

type (
	ids  = []process.ID
	book = map[process.ID]string
)

// files are the corrections of an operator, by process. They replace entries of Peers, or Addresses.
type files struct{ peers, addresses map[process.ID]book }

func (f *files) cluster(t *testing.T) *nodetest.Cluster {
	t.Helper()
	f.peers, f.addresses = map[process.ID]book{}, map[process.ID]book{}
	return nodetest.New(t, nodetest.Config{Spares: 2, Configure: func(id process.ID, c *node.Config) {
		maps.Copy(c.Peers, f.peers[id])
		c.Addresses = f.addresses[id]
	}})
}

// repaired has the members p1, p4 and p5. They are stopped.
func (f *files) repaired(t *testing.T) *nodetest.Cluster {
	t.Helper()
	c := f.cluster(t)
	c.Start(4, 5)
	mustEdit(t, c.Node(1), adding(ids{4, 5}, 2, 3))
	for _, p := range (ids{2, 3}) {
		require.ErrorIs(t, c.AwaitEnd(p), node.ErrRemoved)
	}
	c.Stop(1, 4, 5)
	return c
}

func TestMembersStartAtNewAddresses(t *testing.T) {
	const at1, at4, at5 = "new1:1", "new4:1", "new5:1"
	for name, f := range map[string]files{
		"the later members list the founder": {
			peers: map[process.ID]book{1: {1: at1}, 4: {1: at1, 4: at4}, 5: {1: at1, 4: at4, 5: at5}},
		},
		"only the founder knows of the others": {
			peers:     map[process.ID]book{1: {1: at1}, 4: {4: at4}, 5: {5: at5}},
			addresses: map[process.ID]book{1: {4: at4, 5: at5}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var now files
				c := now.repaired(t)
				now = f
				c.Start(1, 4)
				c.AwaitDelivered(c.Broadcast(4, nil))
				s, err := c.Node(1).Status(t.Context())
				require.NoError(t, err)
				require.Equal(t, [2]string{at1, at4}, [2]string{s.Address, s.Peers[0].Address})

				c.Start(5)
				mustEdit(t, c.Node(1), node.Edit{Addresses: book{1: at1, 4: at4, 5: at5}})
				c.AwaitDelivered(c.Broadcast(5, nil))
				c.Stop(1)
				c.Broadcast(5, nil)
			})
		})
	}
}

// p3 is down, so p1 and p2 need their link. Their files are right.
func TestAMistypedAddressStopsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := new(files).cluster(t)
		c.Stop(3)
		mustEdit(t, c.Node(1), node.Edit{Addresses: book{1: "typo:1", 2: "typo:2"}})
		c.Broadcast(1, nil)
		c.Stop(1, 2)
		c.Start(1, 2)
		mustEdit(t, c.Node(1), node.Edit{Addresses: book{2: nodetest.Address(2)}})
	})
}

func TestAMemberMovesWhileAnotherIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var f files
		c := f.repaired(t)
		f.peers[4] = book{4: "new4:1"}
		f.addresses[5] = f.peers[4]
		c.Start(4, 5)
		mustEdit(t, c.Node(5), node.Edit{Addresses: f.peers[4]})
		c.Stop(5)
		c.Start(1)
		c.Broadcast(1, nil)
	})
}

func TestOutdatedCorrectionsHideNoRightFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var f files
		c := f.cluster(t)
		c.Stop(1, 2, 3)
		f.addresses[1], f.addresses[2] = book{2: "old:2"}, book{1: "old:1"}
		c.Start(1, 2)
		c.Broadcast(1, nil)
	})
}

// The file of p1 still has the first address of p2, where p4 runs by now.
func TestAnOutdatedFileConfirmsNoAddressInUse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var f files
		c := f.cluster(t)
		first := nodetest.Address(2)
		c.Stop(2)
		f.peers[2], f.peers[4] = book{2: "new2:1"}, book{2: "new2:1", 4: first}
		c.Start(2, 4)
		mustEdit(t, c.Node(1), node.Edit{Add: ids{4}, Addresses: book{2: "new2:1", 4: first}})
		_, err := c.Node(1).Edit(t.Context(), node.Edit{Addresses: book{2: first}})
		require.ErrorContains(t, err, "an address of its own, not that of p4")
	})
}

func TestWrongCorrectionsAreRefused(t *testing.T) {
	for want, addresses := range map[string]book{
		"addresses: process 0":                 {0: "a:1"},
		`addresses: 4: "nowhere"`:              {4: "nowhere"},
		"the address of this process in peers": {1: "b:1"},
	} {
		c := node.Config{Cluster: "c", Process: 1, Dir: "d", Peers: book{1: "a:1"}, Addresses: addresses}
		require.ErrorContains(t, c.Check(), want)
	}
}

func TestALaggingProcessTakesARightEdit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 1})
		c.Stop(3)
		c.Start(4)
		mustEdit(t, c.Node(1), adding(ids{4}))
		for _, p := range (ids{1, 2, 4}) {
			c.Delay(p, 3, 40*time.Millisecond)
		}
		c.Start(3)
		require.Equal(t, ids{4}, mustEdit(t, c.Node(3), node.Edit{Remove: ids{4}}).Retired)
		require.ErrorIs(t, c.AwaitEnd(4), node.ErrRemoved)
	})
}

// p4 is added, and has not heard of it yet.
func TestANewcomerTakesAnEditRightAfterItsAddition(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 1})
		mustEdit(t, c.Node(1), node.Edit{Learn: ids{4}, Addresses: book{4: nodetest.Address(4)}})
		c.Start(4)
		require.Equal(t, ids{1, 2, 3, 4}, mustEdit(t, c.Node(4), node.Edit{Add: ids{4}}).Members)
	})
}

// p4 has been a learner. p5 is new and runs, and p6 never comes. The command is repeated once.
func TestCancelLeavesTheClusterAsItWas(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 3})
		c.Start(4, 5)
		mustEdit(t, c.Node(1), node.Edit{Learn: ids{4}, Addresses: book{4: nodetest.Address(4)}})
		c.Broadcast(4, nil)
		for range 2 {
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
			_, err := c.Node(1).Edit(ctx, adding(ids{4, 5, 6}, 2, 3))
			cancel()
			require.ErrorIs(t, err, context.DeadlineExceeded)
		}
		for range 2 {
			now := mustEdit(t, c.Node(2), node.Edit{Cancel: true})
			require.Equal(t, [4]ids{{1, 2, 3}, {4}, nil, {5, 6}},
				[4]ids{now.Members, now.Learners, now.Target, now.Retired})
		}
		require.ErrorIs(t, c.AwaitEnd(5), node.ErrRemoved)
	})
}

// No founder is left, and p3 has founded a cluster of its own under the same name.
func TestAFounderOfItsOwnIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{
			Processes: 1, Spares: 2, Configure: func(id process.ID, c *node.Config) {
				if id == 3 {
					c.Join, c.Peers = false, book{3: c.Peers[3]}
				}
			},
		})
		c.Start(2, 3)
		mustEdit(t, c.Node(1), adding(ids{2}, 1))
		require.ErrorIs(t, c.AwaitEnd(1), node.ErrRemoved)
		mustEdit(t, c.Node(2), node.Edit{Learn: ids{3}, Addresses: book{3: nodetest.Address(3)}})
		c.Eventually(func() error {
			s, err := c.Node(2).Status(t.Context())
			if err == nil && !strings.Contains(s.Peers[0].Problem, `"join: true" and an empty directory`) {
				err = fmt.Errorf("p2 sees %+v", s.Peers[0])
			}
			return err
		})
	})
}
