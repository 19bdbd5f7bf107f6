//go:build long

package chain_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"paxon/internal/harness/sweep"
	"paxon/process"
	"paxon/seasons/catalog"
)

var drawn = flag.Uint64("chain.seeds", 4, "seeds of TestLinksLeaveNoFollowerBehind, with the tag hunt")

// A seed draws a load, a rolling restart, a thin uplink or a reader, and a follower that then fails.
func TestLinksLeaveNoFollowerBehind(t *testing.T) {
	for seed := range sweep.Size(1, *drawn) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			n := 3 + 2*int(seed%2)
			s := setting{processes: n, size: 16 << 10 << r.IntN(2), flight: 8 << r.IntN(2), offer: 0.6}
			order, restarts := r.Perm(n-1), r.IntN(2) == 0
			if !restarts {
				s.offer += 0.5 * r.Float64()
			}
			busy, lost, share := process.ID(2+r.IntN(n-1)), process.ID(2+r.IntN(n-1)), 0.2+0.7*r.Float64()
			if r.IntN(3) == 0 {
				share = 0.5 // A reader wants as much of the uplink as the next follower.
			}
			throttled := func(c *cluster) figures {
				c.Limit(busy, int64(8*link*share), 8*link)
				return c.measure(10 * time.Second)
			}
			var control figures // It has no restarts, because its uplink has no room for a catch-up.
			s.variant = catalog.Default
			s.run(t, func(c *cluster) { control = throttled(c) })
			s.variant = chained
			s.run(t, func(c *cluster) {
				if pass(500 * time.Millisecond); restarts {
					c.roll(order)
				}
				first, later := throttled(c), c.measure(10*time.Second)
				c.Kill(lost)
				failing := c.measure(2 * time.Second)
				rate, lag := min(first.rate, later.rate)/control.rate, max(first.lag, later.lag)
				t.Logf("%+v, %v at %.2f: %.2f of the default, a lag of %.2f s; a failure takes %.2f s",
					s, busy, share, rate, lag, failing.longest.Seconds())
				assert.Greater(t, rate, 0.9)
				assert.Less(t, lag, 1.0)
				assert.Less(t, failing.longest, time.Second)
				assert.Greater(t, failing.rate, control.rate/2)
			})
		})
	}
}

// roll restarts the followers. Each one moves once, and catches up at the full rate.
func (c *cluster) roll(order []int) {
	for _, i := range order {
		c.Stop(process.ID(2 + i))
		away := c.measure(time.Second)
		c.Start(process.ID(2 + i))
		back := c.measure(3 * time.Second)
		assert.Greater(c.t, min(away.rate, back.rate), 0.9*c.offer)
		assert.Less(c.t, back.lag, 0.1)
		assert.LessOrEqual(c.t, len(away.orders), 1)
		assert.Empty(c.t, back.orders)
	}
}
