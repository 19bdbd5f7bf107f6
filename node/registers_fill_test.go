package node

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node/internal/host"
	"paxon/process"
)

// stored returns the values that a process holds itself.
func (c *registersCluster) stored(id process.ID) map[string]string {
	c.t.Helper()
	r := c.running[id]
	all, err := host.Ask(c.ctx, r.host, func() map[string]string {
		all := map[string]string{}
		r.loop.parts.Held(func(key string, s caspaxos.State) {
			if s.Exists {
				all[key] = string(s.Value)
			}
		})
		return all
	})
	require.NoError(c.t, err)
	return all
}

// awaitFilling waits until the status of a process shows something.
func (c *registersCluster) awaitFilling(id process.ID, so func(f caspaxos.Filling) bool) {
	c.t.Helper()
	require.Eventually(c.t, func() bool {
		s, err := c.running[id].Status(c.ctx)
		return err == nil && so(*s.Filling)
	}, guard, 10*time.Millisecond)
}

func isWhole(f caspaxos.Filling) bool { return f.Whole }

func TestARegistersProcessThatReturnsGetsWhatItHasMissed(t *testing.T) {
	t.Parallel()
	c := newRegistersCluster(t, func(c *RegistersConfig) {
		o := caspaxos.DefaultOptions()
		o.Limits.Fill, o.Limits.Collect = 500*time.Millisecond, guard
		c.Options = &o
	})
	c.fill(20, "old")
	c.close(3)
	c.fill(40, "new")
	_, err := c.running[1].Change(c.ctx, "0", caspaxos.Delete{})
	require.NoError(t, err)
	c.close(2)
	c.open(3)
	c.awaitFilling(3, isWhole)
	c.close(1, 3)
	c.open(3)
	want := map[string]string{}
	for n := 1; n < 40; n++ {
		want[strconv.Itoa(n)] = "new"
	}
	require.Equal(t, want, c.stored(3))
}
