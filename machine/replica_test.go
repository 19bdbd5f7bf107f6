package machine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// TestCommandInImage: the others apply a command while its process hears nothing. Then they may forget its
// client (trap A9).
func TestCommandInImage(t *testing.T) {
	for idle, effect := range map[uint64]error{1000: machine.ErrResultGone, 130: machine.ErrUnknown} {
		forgetful := func(c *machine.Config, _ *counter) { c.Node.Options.Limits.ClientIdle = idle }
		run(t, nodetest.Config{}, forgetful, func(c *cluster) {
			c.do(c.at[3], "a", 1)
			c.AwaitLeader()
			next := tob.Position{Instance: c.status(1).Next}
			c.Cut(1, 3)
			c.Cut(2, 3)
			ended := c.submit(3, "a")
			require.NoError(c.t, c.at[1].Wait(c.ctx, next))
			c.severThird()
			for i := range 140 {
				c.do(c.at[1], "b", i+1)
			}
			c.truncate(1, 2)
			c.Heal()
			c.effect(<-ended, effect)
			c.do(c.at[3], "a", 3)
			c.agree(map[string]int{"a": 3, "b": 140})
		})
	}
}

// TestAlone: the history and the images stay bounded while a process is down (SM5).
func TestAlone(t *testing.T) {
	configs := map[process.ID]node.Config{}
	run(t, nodetest.Config{}, func(c *machine.Config, _ *counter) {
		c.ImageBytes, c.Node.RetainBytes, c.Node.Options.Limits.CheckpointBytes = 4000, 4000, 4000
		configs[c.Node.Process] = c.Node
	}, func(c *cluster) {
		c.Kill(3)
		word := strings.Repeat("x", 1000)
		for i := range 200 {
			c.do(c.at[1], word, i+1)
			c.Eventually(func() error {
				images, err := configs[1].Storage.FS.List("p1/machine")
				if s := c.status(1); s.Next-s.First > 60 || len(images) > 3 { // With owner and typed.
					return fmt.Errorf("p1 keeps %v and %+v", images, s)
				}
				return err
			})
		}
		c.Start(3)
		c.agree(map[string]int{word: 200})
	})
}

// TestRoles has a process that only accepts.
func TestRoles(t *testing.T) {
	run(t, nodetest.Config{Variant: "roles=pal.pal.a"}, nil, func(c *cluster) {
		c.do(c.at[2], "a", 1)
		_, err := c.at[3].Do(c.ctx, nil)
		c.effect(err, machine.ErrNoEffect)
		require.ErrorAs(c.t, c.at[3].Read(c.ctx, nil), new(*node.NotLearnerError))
		c.Kill(2)
		c.do(c.at[1], "a", 2)
		c.agree(map[string]int{"a": 2}, 1)
	})
}

func TestOpenRefuses(t *testing.T) {
	c := alone(t)
	r, err := machine.Open(c, newCounter())
	require.NoError(t, err)
	require.NoError(t, r.Close())
	_, err = node.Open(c.Node)
	require.ErrorContains(t, err, "fall+spring, machine")
	for want, change := range map[string]func(*machine.Config){
		"sessions=65536":                      func(c *machine.Config) { c.Sessions = 7 },
		"ImageRate: -1: expected more than 0": func(c *machine.Config) { c.ImageRate = -1 },
		`variant: "x": expected one of`:       func(c *machine.Config) { c.Node.Variant = "x" },
	} {
		wrong := c
		change(&wrong)
		_, err = machine.Open(wrong, newCounter())
		require.ErrorContains(t, err, want)
	}
}

func TestAMonitorShowsAReplicaOnlyWhereThereIsOne(t *testing.T) {
	run(t, nodetest.Config{Variant: "roles=pal.pal.a"}, nil, func(c *cluster) {
		at := c.do(c.at[1], "a", 1).At
		s, err := c.at[1].Monitor().Status(c.ctx)
		require.NoError(c.t, err)
		require.Greater(c.t, s.Replica.Applied, at.Instance)
		require.NoError(c.t, s.Replica.Blocked)
		s, err = c.at[3].Monitor().Status(c.ctx)
		require.NoError(c.t, err)
		require.Nil(c.t, s.Replica)
	})
}
