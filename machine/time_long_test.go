//go:build long

package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

func TestOneClockDoesNotMoveTheTime(t *testing.T) {
	for name, story := range map[string]func(c *cluster, k *clocks){
		"a jump just before a command": func(_ *cluster, k *clocks) { k.set(year, 3) },
		"behind in an idle cluster": func(c *cluster, k *clocks) {
			k.set(-year, 3)
			c.pass(time.Minute)
		},
		"beyond the range of a stamp": func(_ *cluster, k *clocks) { k.set(290*year, 3) },
		"at a start of all": func(c *cluster, k *clocks) {
			c.Stop()
			k.set(year, 3)
			c.Start(3)
			c.submit(3, "early")
			c.pass(time.Minute)
			c.Start(1)
		},
		"after a member has died": func(c *cluster, k *clocks) {
			c.Kill(1)
			c.pass(time.Minute)
			k.set(year, 3)
		},
		"while it is cut off": func(c *cluster, k *clocks) {
			c.Isolate(3)
			k.set(year, 3)
			c.submit(3, "early")
			c.pass(time.Minute)
			c.Heal()
		},
		"in a cluster of two": func(c *cluster, k *clocks) {
			c.edit(node.Edit{Remove: []process.ID{1}})
			c.Kill(c.Running()...)
			k.set(year, 3)
			c.Start(2, 3)
		},
	} {
		t.Run(name, func(t *testing.T) {
			k := &clocks{}
			run(t, nodetest.Config{}, k.prepare, func(c *cluster) {
				k.stamps(c, 3, 0)
				require.False(c.t, k.warned("clock"))
				story(c, k)
				k.stamps(c, 3, 0)
				require.True(c.t, k.warned("the clock of this process differs"))
				s := c.status(3)
				require.Greater(c.t, s.ClockOffset.Abs(), year-time.Minute)
				require.Zero(c.t, s.TimeAhead)
			})
		})
	}
}
