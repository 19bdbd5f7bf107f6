package machine_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node/nodetest"
)

func TestAReplicaThatIsFarBehindIsNotReady(t *testing.T) {
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		if c.Patience = 2 * time.Second; c.Node.Process == 3 {
			m.before = func(machine.Command) { _ = wait.For(context.Background(), 500*time.Millisecond) }
		}
	}, func(c *cluster) {
		for i := range 12 {
			c.do(c.at[1], "a", i+1)
		}
		c.pass(time.Second)
		require.NoError(c.t, c.at[3].Monitor().Ready(c.ctx))
		c.pass(1500 * time.Millisecond)
		require.True(c.t, c.status(3).Stalled)
		require.Nil(c.t, c.status(3).Blocked)
		require.ErrorContains(c.t, c.Node(3).Ready(c.ctx), "the machine of p3 is too far behind")
		require.ErrorContains(c.t, c.at[3].Monitor().Ready(c.ctx), "the machine of p3 is too far behind")
		require.NoError(c.t, c.at[2].Monitor().Ready(c.ctx))

		c.pass(4 * time.Second)
		require.NoError(c.t, c.at[3].Monitor().Ready(c.ctx))
		c.Stop(3)
		c.Start(3)
		c.pass(time.Second)
		require.ErrorContains(c.t, c.Node(3).Ready(c.ctx), "too far behind", "it replays its history")
		c.pass(6 * time.Second)
		require.NoError(c.t, c.Node(3).Ready(c.ctx))
	})
}

func TestAReadNamesTheLagOfItsReplica(t *testing.T) {
	prepare, release := blockThird()
	run(t, nodetest.Config{}, prepare, func(c *cluster) {
		defer release()
		c.do(c.at[1], "a", 1)
		c.do(c.at[1], "a", 2)
		err := c.at[3].Read(c.within(time.Second), func(*counter) {})
		require.ErrorIs(c.t, err, context.DeadlineExceeded)
		require.ErrorContains(c.t, err, "the machine of p3 has not applied 2 of the delivered instances")
	})
}
