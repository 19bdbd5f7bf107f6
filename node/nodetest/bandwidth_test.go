package nodetest_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
	"paxon/process"
)

// The uplink of the leader carries a copy for each follower. The downlink of p3 is thinner.
func TestBytesPassTheUplinkAndTheDownlink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size, slack = 50_000, 0.1
		c := nodetest.New(t, nodetest.Config{Bandwidth: func(id process.ID) (up, down int64) {
			return 80e6, map[process.ID]int64{3: 8e6}[id]
		}})
		c.AwaitDelivered(c.Broadcast(1, nil))
		sent, _ := c.Carried(1)
		_, received := c.Carried(3)
		begun := time.Now()
		at := c.Broadcast(1, make([]byte, size))
		require.InEpsilon(t, 5500*time.Microsecond, time.Since(begun), slack)
		c.AwaitDelivered(at)
		require.InEpsilon(t, 50*time.Millisecond, time.Since(begun), slack)
		up, _ := c.Carried(1)
		_, down := c.Carried(3)
		require.InEpsilon(t, 2*size, up-sent, slack)
		require.InEpsilon(t, size, down-received, slack)
	})
}
