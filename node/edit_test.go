package node_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// adding is an edit that adds spares, and removes other processes.
func adding(add []process.ID, remove ...process.ID) node.Edit {
	e := node.Edit{Add: add, Remove: remove, Addresses: map[process.ID]string{}}
	for _, id := range add {
		e.Addresses[id] = nodetest.Address(id)
	}
	return e
}

func mustEdit(t *testing.T, n *node.Node, e node.Edit) tob.Configuration {
	t.Helper()
	c, err := n.Edit(t.Context(), e)
	require.NoError(t, err)
	return c
}

// payloadsOf reads all messages up to a position.
func payloadsOf(t *testing.T, n *node.Node, last tob.Position) map[tob.Position]string {
	t.Helper()
	all := map[tob.Position]string{}
	for d, err := range n.Deliveries(t.Context(), tob.Position{}) {
		require.NoError(t, err)
		if all[d.Position] = string(d.Payload); d.Position == last {
			break
		}
	}
	return all
}

func TestRemovedProcessStopsWhenItComesBack(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{})
	c.Stop(1)
	mustEdit(t, c.Node(2), node.Edit{Remove: []process.ID{1}})
	c.Stop(2, 3) // They forget its address.
	c.Start(1, 2, 3)
	require.ErrorIs(t, c.AwaitEnd(1), node.ErrRemoved)
	_, err := c.Node(2).Edit(t.Context(), adding([]process.ID{1}))
	require.ErrorContains(t, err, "p1 was removed, and its promises may be lost")
}

// Trap B3. The newcomer has never met p3, so only the configuration has the name of its directory.
func TestNewcomerRefusesAnEmptyDiskUnderAnOldNumber(t *testing.T) {
	dir := "first"
	c := nodetest.New(t, nodetest.Config{
		Spares: 1, Configure: func(_ process.ID, c *node.Config) { c.Dir = dir },
	})
	c.AwaitDelivered(c.Broadcast(3, nil))
	mustEdit(t, c.Node(1), node.Edit{Leader: 1})
	c.Stop(3)
	c.Start(4)
	mustEdit(t, c.Node(1), adding([]process.ID{4}))
	c.Stop(1, 2)
	dir = "empty"
	c.Start(3)
	var lost *node.LostDirectoryError
	ended := c.AwaitEnd(3) // The status of p4 has the reason only until p3 has stopped.
	require.ErrorContains(t, ended, "refused by p4")
	require.ErrorContains(t, ended, "p3 has come with the directory")
	require.ErrorAs(t, ended, &lost)
	require.ErrorContains(t, lost, "paxon members replace 3 ID=HOST:PORT")
}

func TestLeaderMovesAndLimitsStay(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	mustEdit(t, c.Node(2), node.Edit{Leader: 3, Limits: tob.Agreed{Window: 100}})
	require.EqualValues(t, 3, c.Node(2).Leader())
	c.AwaitDelivered(c.Broadcast(1, nil))
	c.Stop(1, 2, 3)
	c.Start(1)
	now, err := c.Node(1).Configuration(t.Context())
	require.NoError(t, err)
	require.EqualValues(t, 100, now.Limits.Window)
}

// The edit is made while p3 is down, and is repeated after its start. By then p3 is about to be replaced.
func TestALeaderThatIsRejectedAfterItsRestartIsUndone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 1})
		c.AwaitDelivered(c.Broadcast(1, nil))
		c.Kill(3)
		require.NoError(t, wait.For(t.Context(), 5*time.Second)) // The others suspect it, in virtual time.
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		n, ended := c.Node(1), make(chan error, 2)
		for _, e := range []node.Edit{{Leader: 3}, adding([]process.ID{4}, 3)} {
			go func() {
				_, err := n.Edit(ctx, e)
				ended <- err
			}()
			require.NoError(t, wait.For(ctx, 5*time.Second))
		}
		c.Start(3)
		var undone *node.UndoneError
		require.ErrorAs(t, <-ended, &undone)
		require.Equal(t, []process.ID{1, 2, 4}, undone.Configuration.Target)
	})
}

func TestEditEndsWithItsContextAndGoesOn(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Spares: 1})
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() {
		_, err := c.Node(2).Edit(ctx, adding([]process.ID{4}))
		ended <- err
	}()
	until := func(holds func(tob.Configuration) bool) {
		c.Eventually(func() error {
			now, err := c.Node(1).Configuration(t.Context())
			if err == nil && !holds(now) {
				err = errors.New(now.String())
			}
			return err
		})
	}
	until(func(now tob.Configuration) bool { return len(now.Learners) == 1 })
	cancel()
	require.ErrorIs(t, <-ended, context.Canceled)
	c.Stop(2)
	c.Start(4)
	until(func(now tob.Configuration) bool { return len(now.Members) == 4 })
}

func TestEditsWithMistakes(t *testing.T) {
	t.Parallel()
	n := nodetest.New(t, nodetest.Config{}).Node(1)
	at := func(id process.ID, a string) map[process.ID]string { return map[process.ID]string{id: a} }
	four := []process.ID{4}
	for want, e := range map[string]node.Edit{
		"members: 4: no address: expected its host:port": {Add: four},
		"expected host:port with a port":                 {Add: four, Addresses: at(4, "nowhere")},
		"with a port from 1 to 65535":                    {Add: four, Addresses: at(4, "a:0")},
		"an address of its own, not that of p2":          {Add: four, Addresses: at(4, nodetest.Address(2))},
		"members: 4: an address: expected one only for":  {Addresses: at(4, "a:1")},
		"which are for Registers":                        {Propose: four},
		"no member would be left":                        {Remove: []process.ID{1, 2, 3}},
	} {
		_, err := n.Edit(t.Context(), e)
		require.ErrorContains(t, err, want)
	}
}

// The sequencer of mencius never turns to edits, and neither need one of a user.
func TestAVariantWithFixedMembersRejectsEachEdit(t *testing.T) {
	for _, variant := range []string{"mencius", "fast", "generalized", "vertical"} {
		synctest.Test(t, func(t *testing.T) {
			c := nodetest.New(t, nodetest.Config{Variant: variant})
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
			defer cancel()
			for _, e := range []node.Edit{adding([]process.ID{9}), {Leader: 2}, {Cancel: true}} {
				_, err := c.Node(1).Edit(ctx, e)
				require.ErrorAs(t, err, new(*tob.EditError), "%s: %+v", variant, e)
				require.ErrorContains(t, err, "an edit of a cluster of "+variant)
			}
		})
	}
}
