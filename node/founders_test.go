package node_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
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

func (c *keyed) readAtP2() (size int, err error) {
	ctx, cancel := context.WithTimeout(c.t.Context(), time.Second)
	defer cancel()
	state, err := c.at[2].Read(ctx, "key")
	return len(state.Value), err
}

// foundUnmet begins a cluster on the directories "second", in which p2 has never met p3. Only p1 and p3 have
// the key. Afterwards no process runs.
func (c *keyed) foundUnmet() {
	c.Stop()
	c.start("second", 1, 2)
	c.Stop(2)
	c.start("second", 3)
	require.NoError(c.t, c.set(1, 1, time.Second))
	c.Stop()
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
		c.Stop(1, 3)
		mistaken = false
		c.start("first", 3)
		require.NoError(t, c.set(3, 1, time.Second))
	})
}

// The empty p3 cannot be told from a founder that starts late. The remedies below must prevent this loss.
func TestAnEmptiedFounderOfRegistersVotesAtAPeerThatHasNeverMetIt(t *testing.T) {
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		c.foundUnmet()
		c.start("second", 2)
		require.NotContains(t, c.status(2).Directories, process.ID(3), "the status shows the danger")
		c.start("emptied", 3)
		size, err := c.readAtP2()
		require.NoError(t, err)
		require.Zero(t, size, "the limit in docs/grades.md is out of date")
	})
}

func TestAnEmptiedFounderOfRegistersWithJoinDoesNotVote(t *testing.T) {
	var joining []process.ID
	withRegisters(t, joiningLater(&joining), func(t *testing.T, c *keyed) {
		t.Helper()
		c.foundUnmet()

		// A start with the old file, which p1 refuses, leaves no record of a founding.
		c.start("second", 1)
		c.dir = "emptied"
		c.Start(3)
		require.ErrorAs(t, c.AwaitEnd(3), new(*node.LostDirectoryError))
		c.Stop(1)
		require.NoError(t, c.Files(3).RemoveAll("emptied/barred.json"))

		joining = []process.ID{3} // p2 has not met all founders, so it keeps its first file.
		c.start("second", 2)
		c.start("emptied", 3)
		c.Stop(3)
		c.start("emptied", 3)
		_, err := c.readAtP2()
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.ErrorContains(t, c.at[2].Ready(t.Context()), "no quorum")
	})
}

func TestRegistersThatListAllDirectoriesRefuseAnEmptiedFounder(t *testing.T) {
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		c.foundUnmet()
		c.start("second", 2, 3)
		require.Len(t, c.status(2).Directories, 3)
		c.Stop(2)
		c.start("second", 1)
		require.NoError(t, c.set(1, 2, time.Second))
		c.Kill(1, 3)

		c.start("second", 2)
		c.dir = "emptied"
		c.Start(3)
		require.ErrorAs(t, c.AwaitEnd(3), new(*node.LostDirectoryError))
		_, err := c.readAtP2()
		require.ErrorIs(t, err, context.DeadlineExceeded)
		c.start("second", 1)
		size, err := c.readAtP2()
		require.NoError(t, err)
		require.Equal(t, 2, size)
	})
}

// emptyAFounder lets p1 and a founder decide a message that a peer lacks. That founder then forgets it, and
// the peer broadcasts a rival, whose error is returned. Meets says whether the two have met before.
func emptyAFounder(t *testing.T, variant string, meets bool) error {
	t.Helper()
	const emptied, peer process.ID = 2, 3
	c := nodetest.New(t, nodetest.Config{Variant: variant})
	c.Stop()
	for _, id := range c.Processes() {
		require.NoError(t, c.Files(id).RemoveAll(id.String()))
	}
	if !meets {
		cutBothWays(c, emptied, peer)
	}
	c.Start(1, 2, 3)
	<-time.After(meetingTime)
	status, err := c.Node(peer).Status(t.Context())
	require.NoError(t, err)
	require.Equal(t, meets, status.Directories[emptied] != "", "the status shows the danger")

	c.Stop(peer)
	c.Broadcast(1, []byte("acknowledged"))
	c.Kill(1, emptied)
	require.NoError(t, c.Files(emptied).RemoveAll(emptied.String()))
	c.Heal()
	c.Start(peer, emptied)
	if meets {
		require.ErrorAs(t, c.AwaitEnd(emptied), new(*node.LostDirectoryError))
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*meetingTime)
	defer cancel()
	_, err = c.Node(peer).Broadcast(ctx, []byte("rival"))
	return err
}

// With cheap, the emptied founder is an auxiliary.
func TestAnEmptiedFounderVotesOnlyAtAPeerThatHasNeverMetIt(t *testing.T) {
	for _, variant := range []string{"fall+spring", "cheap+fall+spring"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				err := emptyAFounder(t, variant, false)
				require.NoError(t, err, "the limit in docs/grades.md is out of date")
			})
			synctest.Test(t, func(t *testing.T) {
				require.ErrorIs(t, emptyAFounder(t, variant, true), context.DeadlineExceeded)
			})
		})
	}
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
