package node_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// leaderWork broadcasts 100 messages of 64 KiB at the leader of a stable cluster. It returns the bytes that
// the leader sends, and the fsyncs of p2.
func leaderWork(t *testing.T, variant string) (sent, fsyncs uint64) {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{Variant: variant, Configure: func(_ process.ID, c *node.Config) {
		o := c.Options // No pause of the machine counts as a failure.
		o.Omega.Timeout, o.Omega.MaxTimeout = time.Minute, time.Minute
		o.Retransmit.Interval, o.Retransmit.MaxInterval = time.Minute, time.Minute
	}})
	work := func(messages int) (sent, fsyncs uint64) {
		count := func() (sent, fsyncs uint64) {
			leader, err := c.Node(1).Status(t.Context())
			require.NoError(t, err)
			second, err := c.Node(2).Status(t.Context())
			require.NoError(t, err)
			return leader.Links.Peers[2].BytesSent + leader.Links.Peers[3].BytesSent, second.Storage.Forces
		}
		sentBefore, fsyncsBefore := count()
		for range messages {
			c.AwaitDelivered(c.Broadcast(1, make([]byte, 64<<10)), 3)
		}
		sent, fsyncs = count()
		return sent - sentBefore, fsyncs - fsyncsBefore
	}
	c.Eventually(func() error { // p1 may have begun with the auxiliary, before it has heard p3.
		if work(70); c.AwaitLeader() != 1 {
			return fmt.Errorf("%v leads", c.AwaitLeader())
		}
		return nil
	})
	work(70)
	return work(100)
}
