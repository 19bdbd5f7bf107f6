package node_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// keyed is three founders of registers and three spares, in virtual time.
type keyed struct {
	*nodetest.Cluster
	t   *testing.T
	at  map[process.ID]*node.Registers
	dir string // Of the next start.
}

func withRegisters(t *testing.T, config nodetest.Config, test func(t *testing.T, c *keyed)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := &keyed{t: t, at: map[process.ID]*node.Registers{}, dir: "first"}
		config.Spares = 3
		config.OpenRegisters = func(of node.RegistersConfig) (_ *node.Registers, err error) {
			of.Dir = c.dir
			c.at[of.Process], err = node.OpenRegisters(of)
			return c.at[of.Process], err
		}
		c.Cluster = nodetest.New(t, config)
		c.settle()
		test(t, c)
	})
}

func (*keyed) settle() { <-time.After(6 * time.Second) }

func (c *keyed) start(dir string, ids ...process.ID) {
	c.dir = dir
	c.Start(ids...)
	c.settle()
}

func (c *keyed) edit(at process.ID, e node.Edit) {
	_, err := c.at[at].Edit(c.t.Context(), e)
	require.NoError(c.t, err)
	c.settle()
}

func (c *keyed) set(at process.ID, size int, within time.Duration) error {
	ctx, cancel := context.WithTimeout(c.t.Context(), within)
	defer cancel()
	_, err := c.at[at].Change(ctx, "key", caspaxos.Set{Value: make([]byte, size)})
	return err
}

func (c *keyed) status(id process.ID) node.RegistersStatus {
	s, err := c.at[id].Status(c.t.Context())
	require.NoError(c.t, err)
	return s
}

// forget leaves a stopped process without the directories of its peers, so that it refuses none of them.
func (c *keyed) forget(id process.ID) {
	for _, file := range []string{"first/peers.json", "first/starts.json"} {
		require.NoError(c.t, c.Files(id).Remove(file))
	}
}

func TestRegistersRefuseANewcomerThatNobodyHasAdded(t *testing.T) {
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		c.start("first", 4)
		require.Contains(t, c.status(4).Links.Peers[1].Problem, `waits until "paxon kv members add"`)
		require.NotContains(t, c.status(1).Links.Peers, process.ID(4))
	})
}

func TestRegistersTakeNoConfigurationFromALeftover(t *testing.T) {
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		c.start("first", 4)
		c.edit(1, adding([]process.ID{4}))
		c.Stop()
		c.forget(4)
		c.start("second", 1, 2, 3)
		require.NoError(t, c.set(1, 1, time.Second))
		c.start("first", 4)
		for _, id := range []process.ID{1, 2, 3} {
			require.Contains(t, c.status(id).Links.Refusal, "p4 is not among the peers")
			require.EqualValues(t, 1, c.status(id).Configuration.Epoch)
		}
	})
}

func TestAnEmptiedVoterOfRegistersGetsNoVoteFromAStranger(t *testing.T) {
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		c.start("first", 4, 5)
		c.edit(3, adding([]process.ID{4, 5}, 1, 2))
		c.Stop()
		c.forget(5)
		c.start("first", 5)
		c.start("emptied", 3, 4)
		for _, id := range []process.ID{3, 4} {
			require.Contains(t, c.status(5).Links.Peers[id].Problem, "p5 is not among the peers")
		}
		require.ErrorIs(t, c.set(5, 1, time.Second), context.DeadlineExceeded)
	})
}

func TestTheWrongDirectoryOfANonVoterCanBeForgotten(t *testing.T) {
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		c.start("wrong", 4)
		e := adding([]process.ID{4})
		e.Add, e.Propose = nil, e.Add
		c.edit(1, e)
		c.Stop(4)
		for _, id := range []process.ID{1, 2, 3} {
			c.Stop(id)
			c.forget(id)
			c.start("first", id)
		}
		c.start("first", 4)
		require.NoError(t, c.set(4, 1, time.Second))
	})
}

func TestAnUpgradedFounderOfRegistersMayListAFutureMember(t *testing.T) {
	upgraded := false
	config := nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		if id == 3 && upgraded {
			c.Peers[4] = nodetest.Address(4)
		}
	}}
	withRegisters(t, config, func(t *testing.T, c *keyed) {
		t.Helper()
		c.unbind()
		upgraded = true
		c.start("first", 3)
		require.NoError(t, c.set(3, 1, time.Second))
		c.start("first", 4)
		c.edit(1, adding([]process.ID{4}))
		require.NoError(t, c.set(3, 1, time.Second))
	})
}
