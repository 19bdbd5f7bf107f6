//go:build long

package machine_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node/nodetest"
)

func TestATermMovesOn(t *testing.T) {
	for _, variant := range []string{"fall+spring", "mencius", "fast", "byzantine=leaderless+fall"} {
		t.Run(variant, func(t *testing.T) {
			run(t, nodetest.Config{Variant: variant}, nil, func(c *cluster) {
				jobs := c.lead(c.ctx, c.Processes()...)
				first := c.next(jobs)
				c.do(first, "a", 1)
				c.Kill(first.at)
				second := c.next(jobs)
				view(c.t, c.at[second.at], func(m *counter) { require.Equal(c.t, 1, m.counts["a"]) })
				c.do(second, "a", 2)

				c.Start(first.at)
				c.do(c.at[first.at], "a", 3)
				c.pass(time.Second)
				begun := time.Now()
				require.NoError(c.t, c.at[second.at].Close())
				require.ErrorIs(c.t, context.Cause(second.ctx), machine.ErrClosed)
				require.EqualValues(c.t, 3, c.next(jobs).Number())
				require.Less(c.t, time.Since(begun), time.Second, "Close hands over; the time is virtual")
			})
		})
	}
}
