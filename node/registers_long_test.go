//go:build long

package node

import (
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

// Deleted keys are garbage-collected, also at a process that was down.
func TestRegistersCollect(t *testing.T) {
	t.Parallel()
	c := newRegistersCluster(t, func(c *RegistersConfig) {
		o := caspaxos.DefaultOptions()
		o.Limits.Collect = 50 * time.Millisecond
		c.Options = &o
	})
	c.fill(300, "a")
	c.close(3)
	for i := range 300 {
		_, err := c.running[1].Change(c.ctx, strconv.Itoa(i), caspaxos.Delete{})
		require.NoError(t, err)
	}
	c.open(3)
	for _, id := range c.members {
		require.Eventually(t, func() bool {
			s, err := c.running[id].Status(c.ctx)
			require.NoError(t, err)
			return s.Copies == 0
		}, guard, time.Millisecond)
	}
	require.Empty(t, c.keys(1))
}

// The cluster grows by processes that it did not know, one of them while a member is down, and shrinks again.
// A restarted process knows members that its configuration file does not list.
func TestRegistersMembership(t *testing.T) {
	t.Parallel()
	c := newRegistersCluster(t, nil)
	c.fill(100, "a")
	targets := [][]process.ID{{1, 2, 3, 4}, {1, 2, 3, 4, 5}, {2, 3, 4, 5}, {2, 4, 5}, {2, 4, 5, 6}}
	for i, target := range targets {
		addresses := map[process.ID]string{}
		for _, id := range target {
			if c.running[id] == nil {
				c.open(id)
				addresses[id] = c.relays[id].Address()
			}
		}
		down := target[len(target)-2]
		c.close(down)
		require.NoError(t, c.running[2].Reconfigure(c.ctx, target, addresses))
		value := fmt.Sprint("v", i)
		for id := range c.running {
			if !slices.Contains(target, id) {
				c.close(id)
			}
		}
		c.fill(100, value)
		c.open(down)
		for _, id := range target {
			c.holds(id, value)
		}
		c.close(target...)
		c.open(target...)
		c.holds(target[0], value)
	}
	addresses := map[process.ID]string{9: "nowhere"}
	var wrong *ConfigError
	require.ErrorAs(t, c.running[2].Reconfigure(c.ctx, []process.ID{2, 9}, addresses), &wrong)
	require.ErrorAs(t, c.running[2].Reconfigure(c.ctx, []process.ID{2, 9}, nil), &wrong)
	require.ErrorAs(t, c.running[2].Reconfigure(c.ctx, nil, nil), &wrong)
}
