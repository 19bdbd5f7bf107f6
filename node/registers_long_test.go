//go:build long

package node

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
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
