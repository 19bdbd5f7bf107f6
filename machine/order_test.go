package machine_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
)

// A replica that has skipped instances by an image compares the later ones, and finds no difference.
func TestAnImageIsNoDifferenceOfOrders(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.outrunThird()
		c.do(c.at[1], "b", 6)
		require.EqualValues(c.t, 1, c.status(3).Fetched)
		c.Eventually(func() error {
			for _, id := range c.Processes() {
				s, err := c.Node(id).Status(c.ctx)
				require.NoError(c.t, err)
				for _, p := range s.Peers {
					require.Zero(c.t, p.Differs)
					if p.Same.Last != s.NextBatch-1 {
						return fmt.Errorf("%v has compared only %v with %v", id, p.Same, p.ID)
					}
				}
			}
			return nil
		})
	})
}
