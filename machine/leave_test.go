package machine_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	logged "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// slowRate is an ImageRate at which the images of these tests take seconds.
const slowRate = 1 << 19

// The newcomer needs an image, and none of its messages arrives before it is given up.
func TestANewcomerThatIsGivenUpStops(t *testing.T) {
	run(t, nodetest.Config{Spares: 1}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.truncate(1, 2, 3)
		for _, id := range c.Running() {
			c.Delay(4, id, 300*time.Millisecond)
		}
		c.Start(4)
		ended := c.submit(4, "b")
		_, err := c.Node(1).Edit(c.ctx, node.Edit{
			Learn: []process.ID{4}, Addresses: map[process.ID]string{4: nodetest.Address(4)},
		})
		require.NoError(t, err)
		c.Eventually(func() error {
			if !c.status(4).NeedsImage {
				return errors.New("p4 to need an image")
			}
			return nil
		})
		_, err = c.Node(1).Edit(c.ctx, node.Edit{Remove: []process.ID{4}})
		require.NoError(t, err)
		require.ErrorIs(t, c.AwaitEnd(4), node.ErrRemoved)
		require.ErrorIs(t, <-ended, node.ErrRemoved)
	})
}

// A read of the history fails once the process has left. That is no failure of the process.
func TestARemovedReplicaLogsNoError(t *testing.T) {
	logger, log := logged.NewNullLogger()
	run(t, nodetest.Config{}, func(config *machine.Config, _ *counter) {
		config.Node.Logger = logger
	}, func(c *cluster) {
		c.do(c.at[3], "a", 1)
		_, err := c.Node(1).Edit(c.ctx, node.Edit{Remove: []process.ID{3}})
		require.NoError(t, err)
		require.ErrorIs(t, c.AwaitEnd(3), node.ErrRemoved)
		_, err = c.Node(3).Batches(1)
		c.Node(3).Fail(err) // As an application does that reads on.
		synctest.Wait()
		require.ErrorIs(t, c.at[3].Err(), node.ErrRemoved)
		for _, e := range log.AllEntries() {
			require.Greater(t, e.Level, logrus.ErrorLevel, e.Message)
		}
	})
}
