package caspaxos_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

// The suite has the scripts of edits that are asked for at once, get lost or are undone: these tests need no
// faults, or look inside.

// edit asks p1 for an edit. The status is Pending until that ends.
func (c *cluster) edit(e caspaxos.Edit) *caspaxos.Status {
	c.t.Helper()
	status := caspaxos.Pending
	c.world.Call(1, func() {
		require.Equal(c.t, caspaxos.Pending, c.at(1).Edit(e, func(s caspaxos.Status) { status = s }))
	})
	return &status
}

// done awaits that an edit is made.
func (c *cluster) done(status *caspaxos.Status) {
	c.t.Helper()
	c.until(time.Minute, func() bool { return *status != caspaxos.Pending })
	require.Equal(c.t, caspaxos.Done, *status)
}

func ids(all ...process.ID) []process.ID { return all }

// Callers that ask for the same edit wait together. A different edit is refused while one waits.
func TestSameEdit(t *testing.T) {
	c := newCluster(t, 4, 3)
	one := c.edit(caspaxos.Edit{Abstain: ids(3)})
	again := c.edit(caspaxos.Edit{Abstain: ids(3)})
	c.world.Call(1, func() {
		none := func(caspaxos.Status) { require.Fail(t, "a refused edit was answered") }
		require.Equal(t, caspaxos.Full, c.at(1).Edit(caspaxos.Edit{Add: ids(4)}, none))
		for _, e := range []caspaxos.Edit{
			{},
			{Add: ids(2, 1)},
			{Add: ids(0)},
			{Add: ids(9)},
			{Propose: ids(2), Remove: ids(2)},
			{Target: ids(1), Add: ids(2)},
			{Target: ids(1), Proposers: ids(1)},
		} {
			require.Equal(t, caspaxos.Invalid, c.at(1).Edit(e, none))
		}
	})
	c.done(one)
	c.done(again)
	before := c.at(1).Configuration().Epoch
	c.done(c.edit(caspaxos.Edit{Abstain: ids(3)}))
	require.Equal(t, before, c.at(1).Configuration().Epoch, "there was nothing to change")
	c.done(c.edit(caspaxos.Edit{Add: ids(3)}))
	require.Equal(t, ids(1, 2, 3), c.at(1).Configuration().Proposers, "an acceptor becomes a member")
}

// An edit is made that a caller asks for while it is told how another one ended.
func TestAskingWhenTold(t *testing.T) {
	for _, first := range []caspaxos.Edit{
		{Add: ids(3)}, // Changes nothing.
		{Abstain: ids(3)},
		{Remove: ids(1, 2, 3)}, // Is refused.
		{Target: ids(1, 2, 3)},
	} {
		c := newCluster(t, 4, 3)
		told, status := caspaxos.Pending, caspaxos.Pending
		c.world.Call(1, func() {
			c.at(1).Edit(first, func(s caspaxos.Status) {
				told = s
				c.at(1).Edit(caspaxos.Edit{Add: ids(4)}, func(s caspaxos.Status) { status = s })
			})
		})
		c.until(time.Minute, func() bool { return status != caspaxos.Pending })
		require.NotEqual(t, caspaxos.Pending, told)
		require.Equal(t, caspaxos.Done, status)
		c.until(time.Minute, func() bool {
			now := c.at(1).Configuration()
			return now.Epoch >= 2 && len(now.Target) == 0
		})
		require.Equal(t, ids(1, 2, 3, 4), c.at(1).Configuration().Acceptors(), "after %v", first)
	}
}

// A process that is removed, added again on its way out, and removed once more is gone in the end.
func TestEditsBackAndForth(t *testing.T) {
	for members := process.ID(2); members < 6; members++ {
		for steps := range 5 {
			all := ids(1, 2, 3, 4, 5)[:members]
			c, _ := caspaxos.Edit{Remove: ids(members)}.On(caspaxos.Initial(all))
			for range steps {
				c, _, _ = c.Next()
			}
			c, _ = caspaxos.Edit{Add: ids(members)}.On(c)
			c, _ = caspaxos.Edit{Remove: ids(members)}.On(c)
			for done := false; !done; {
				c, _, done = c.Next()
			}
			require.NotContains(t, c.Members(), members, "it goes after %d steps", steps)
		}
	}
}
