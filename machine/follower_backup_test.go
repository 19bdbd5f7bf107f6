package machine_test

// This file tests that no process of a cluster of Followers gives a truncated history for a backup.

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
)

// mixed is a cluster in which only some processes are converted to a Follower. p4 can be added.
type mixed struct {
	*followers
	converted map[process.ID]bool // At their next start.
}

func runMixed(t *testing.T, converted map[process.ID]bool, test func(*mixed)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := &mixed{&followers{cluster: &cluster{t: t}}, converted}
		c.ctx = c.within(5 * time.Minute)
		open := func(n node.Config) (*node.Node, error) {
			n.Options.Limits.CheckpointBatches = 1
			if !converted[n.Process] {
				return node.Open(n)
			}
			n.RetainBytes = 1
			f, err := machine.Follow(machine.Config{Node: n, ImageBytes: 1000}, newCounter())
			if err != nil {
				return nil, err
			}
			return f.Node(), nil
		}
		c.Cluster = nodetest.New(t, nodetest.Config{Spares: 1, Open: open})
		test(c)
	})
}

func (c *mixed) ofRunning(id process.ID) error {
	return last(c.Node(id).Backup(c.ctx, io.Discard, node.BackupOptions{Stale: true}))
}

func (c *mixed) ofStopped(id process.ID) error {
	s, err := node.OpenSurvivor(id.String(), storage.Options{FS: c.Files(id)})
	require.NoError(c.t, err)
	defer s.Close()
	return last(s.Backup(c.ctx, io.Discard))
}

// notes returns the files by which a stopped process knows of Followers.
func (c *mixed) notes(id process.ID) []string {
	names, err := c.Files(id).List(id.String())
	require.NoError(c.t, err)
	slices.Sort(names)
	return slices.DeleteFunc(names, func(name string) bool { return !strings.Contains(name, "follower") })
}

func TestAnUnconvertedNewcomerGivesNoBackup(t *testing.T) {
	runMixed(t, map[process.ID]bool{1: true, 2: true, 3: true}, func(c *mixed) {
		c.fill()
		c.fill()
		require.NoError(c.t, c.bringIn(4))
		c.AwaitDelivered(c.Broadcast(1, []byte("a")))
		require.ErrorIs(c.t, c.ofRunning(4), node.ErrStateBeyondHistory)

		c.pass(2 * time.Second)
		c.PowerFailure()
		require.Equal(c.t, []string{"p1.follower", "p2.follower", "p3.follower"}, c.notes(4))
		require.ErrorIs(c.t, c.ofStopped(4), node.ErrStateBeyondHistory)
		c.Start(4)
		require.ErrorIs(c.t, c.ofRunning(4), node.ErrStateBeyondHistory, "it has met no peer since its start")

		clear(c.converted)
		c.Start(1, 2, 3)
		c.Eventually(func() error { return c.ofRunning(4) }) // All have returned to node.Open.
		c.Stop(4)
		require.NoError(c.t, c.ofStopped(4))
	})
}

func TestAFollowerWithoutItsFolderGivesNoBackup(t *testing.T) {
	runMixed(t, map[process.ID]bool{1: true, 2: true, 3: true}, func(c *mixed) {
		c.fill()
		c.Stop()
		require.NoError(c.t, c.Files(1).RemoveAll("p1/machine"))
		require.Equal(c.t, []string{"p1.follower"}, c.notes(1))
		err := c.ofStopped(1)
		require.ErrorIs(c.t, err, node.ErrStateBeyondHistory)
		require.ErrorContains(c.t, err, "p1.follower")

		c.converted[1] = false
		c.Start(1)
		require.NoError(c.t, c.ofRunning(1), "it has returned to node.Open")
		c.Stop(1)
		require.NoError(c.t, c.ofStopped(1))
	})
}

func TestAnUnconvertedFounderGivesItsHistoryWhileThatIsWhole(t *testing.T) {
	runMixed(t, map[process.ID]bool{1: true}, func(c *mixed) {
		c.fill()
		require.NoError(c.t, c.ofRunning(2))
		c.Stop(2)
		require.NoError(c.t, c.ofStopped(2))
		c.Start(2)

		at := c.Broadcast(2, []byte("a"))
		c.pass(2 * time.Second)
		_, err := c.Node(2).Truncate(c.ctx, at.Instance)
		require.NoError(c.t, err)
		require.ErrorIs(c.t, c.ofRunning(2), node.ErrStateBeyondHistory)

		c.Stop(1)
		removing, cancel := context.WithTimeout(c.ctx, time.Minute)
		defer cancel()
		_, err = c.Node(2).Edit(removing, node.Edit{Remove: []process.ID{1}})
		require.NoError(c.t, err)
		c.Eventually(func() error { return c.ofRunning(2) }) // The only Follower has left.
		c.Stop(2)
		require.NoError(c.t, c.ofStopped(2))
	})
}
