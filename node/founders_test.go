package node_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// joiningLater sets Join at each start of the processes that the list has by then.
func joiningLater(list *[]process.ID) nodetest.Config {
	return nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		c.Join = c.Join || slices.Contains(*list, id)
	}}
}

// The founders have no copies yet, so only the record of the founding tells them from newcomers.
func TestIntactFoundersOfRegistersMaySetJoin(t *testing.T) {
	var joining []process.ID
	withRegisters(t, joiningLater(&joining), func(t *testing.T, c *keyed) {
		t.Helper()
		c.Stop()
		joining = []process.ID{1, 2, 3}
		c.start("first", 2, 3)
		require.NoError(t, c.at[3].Ready(t.Context()))
		require.NoError(t, c.set(3, 1, time.Second))

		c.start("first", 1, 4)
		c.edit(3, adding([]process.ID{4}))
		require.Equal(t, []process.ID{1, 2, 3, 4}, c.status(3).Configuration.Acceptors())
		c.Stop(4)
		require.NoError(t, c.set(1, 2, time.Second))
	})
}

func TestAFounderOfRegistersThatJoinsMayListOneMember(t *testing.T) {
	joins := false
	config := nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		if id == 3 && joins {
			c.Join = true
			delete(c.Peers, 2)
		}
	}}
	withRegisters(t, config, func(t *testing.T, c *keyed) {
		t.Helper()
		c.Stop(3)
		joins = true
		c.start("first", 3)
		require.NoError(t, c.set(3, 1, time.Second))
		require.Equal(t, []process.ID{1, 2, 3}, c.status(3).Configuration.Acceptors())
	})
}

func TestTheFileOfAFounderOfRegistersCanBeCorrected(t *testing.T) {
	mistaken := true
	config := nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		if id == 3 && mistaken {
			delete(c.Peers, 2)
		}
	}}
	withRegisters(t, config, func(t *testing.T, c *keyed) {
		t.Helper()
		c.Stop(3)
		mistaken = false
		c.start("first", 3)
		require.NoError(t, c.set(3, 1, time.Second))
	})
}

// All founders are emptied, which the charter cannot tell from a first start.
func TestEmptiedFoundersOfRegistersWithJoinDoNotVote(t *testing.T) {
	var joining []process.ID
	withRegisters(t, joiningLater(&joining), func(t *testing.T, c *keyed) {
		t.Helper()
		c.Stop()
		joining = []process.ID{2, 3}
		c.start("emptied", 1, 2, 3)
		require.ErrorAs(t, c.set(2, 1, time.Second), new(*node.NotMemberError))
		require.ErrorContains(t, c.set(1, 1, time.Second), "the file of p2 has join")
	})
}

// p2 and p3 are newcomers to the store of p1, and have first run without Join. Only the two have met.
func TestNewcomersOfRegistersMaySetAForgottenJoin(t *testing.T) {
	var joining []process.ID
	withRegisters(t, joiningLater(&joining), func(t *testing.T, c *keyed) {
		t.Helper()
		c.Stop()
		c.start("second", 2, 3)
		c.Stop()
		joining = []process.ID{2, 3}
		c.start("second", 2, 3)
		require.ErrorAs(t, c.set(2, 1, time.Second), new(*node.NotMemberError))
	})
}

// p2 and p3 are newcomers to the store of p1. They restart without Join before they are added.
func TestNewcomersOfRegistersThatDropJoinWaitAsFounders(t *testing.T) {
	joining := []process.ID{}
	withRegisters(t, joiningLater(&joining), func(t *testing.T, c *keyed) {
		t.Helper()
		c.Stop()
		joining = []process.ID{2, 3}
		c.start("second", 2, 3)
		c.Stop()
		joining = nil
		c.start("second", 2, 3)
		require.ErrorContains(t, c.set(2, 1, time.Second), "it is not connected to p1")

		c.start("second", 1) // So a founder whose Join was a mistake need not be emptied.
		require.NoError(t, c.set(2, 1, time.Second))
	})
}

func TestAnAddedMemberOfRegistersMayDropJoin(t *testing.T) {
	added := false
	config := nodetest.Config{Configure: func(_ process.ID, c *node.Config) { c.Join = c.Join && !added }}
	withRegisters(t, config, func(t *testing.T, c *keyed) {
		t.Helper()
		c.start("first", 4)
		c.edit(1, adding([]process.ID{4}))
		c.Stop(3, 4)
		added = true
		c.start("first", 4)
		require.NoError(t, c.set(4, 1, time.Second))
	})
}
