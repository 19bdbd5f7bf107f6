package node_test

import (
	"fmt"
	"sync/atomic"
	"testing"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

func TestLeaderChangedTellsEachLeaderAndItsLoss(t *testing.T) {
	t.Parallel()
	var told atomic.Uint32
	c := nodetest.New(t, nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		if id == 3 {
			c.LeaderChanged = func(leader process.ID) { told.Store(uint32(leader)) }
		}
	}})
	for _, leader := range []process.ID{1, 2, 0} {
		c.Eventually(func() error {
			if last := process.ID(told.Load()); last != leader {
				return fmt.Errorf("a call with %v after that with %v", leader, last)
			}
			return nil
		})
		if leader != 0 {
			c.Kill(leader)
		}
	}
}
