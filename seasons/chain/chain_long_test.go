//go:build long

package chain_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
)

// The tests of links print rates and waits, in virtual time.

func TestSuites(t *testing.T) { seasontest.Conforms(t, "chain+fall", 3) }

// In these runs a straggler was ahead of a healthy follower, or a healthy one got the blame for it.
func TestAHealthyQuorumWaitsForNoStraggler(t *testing.T) {
	for n, seeds := range map[int][]uint64{3: {58, 278, 305, 320, 419}, 5: {29, 136, 586}} {
		c := sim.UsualConfig(seasontest.Variant(t, chained), n)
		c.Links = sim.UnevenLinks
		for _, seed := range seeds {
			assert.Nil(t, sim.Run(c, seed, nil).Violation, "%d processes, seed %d", n, seed)
		}
	}
}

func TestLinksAreFull(t *testing.T) {
	for n := 3; n <= sweep.Size(5, 7); n += 2 {
		for _, load := range []struct{ size, flight, warm, seconds int }{
			{4 << 10, 256, 1, 2}, {256 << 10, 16, 3, 5},
		} {
			s := setting{variant: chained, processes: n, size: load.size, flight: load.flight}
			s.run(t, func(c *cluster) {
				pass(time.Duration(load.warm) * time.Second)
				f := c.measure(time.Duration(load.seconds) * time.Second)
				t.Logf("%d processes, %d bytes: %.2f links", n, load.size, f.rate)
				assert.GreaterOrEqual(t, f.rate, 0.9)
				assert.Greater(t, f.slowest, 0.75) // A batch is up to a tenth of the period.
				assert.Empty(t, f.orders)
			})
		}
	}
}

// loaded has 0.8 links of load.
func loaded(processes int) setting {
	return setting{variant: chained, processes: processes, size: 32 << 10, flight: 16, offer: 0.8}
}

func TestLinksFeedAFollowerThatReturns(t *testing.T) {
	for _, replaced := range []bool{false, true} {
		s := loaded(5)
		if replaced {
			s.processes, s.spares = 3, 1
		}
		s.run(t, func(c *cluster) {
			c.Kill(2)
			pass(500 * time.Millisecond)
			edited := make(chan error, 1)
			if replaced {
				c.Start(4)
				go func() {
					_, err := c.Node(1).Edit(c.t.Context(), node.Edit{
						Add: []process.ID{4}, Remove: []process.ID{2},
						Addresses: map[process.ID]string{4: nodetest.Address(4)},
					})
					edited <- err
				}()
			} else {
				c.Start(2)
				edited <- nil
			}
			seconds, f := 0, figures{lag: 1}
			for ; seconds < 15 && f.lag > 0.1; seconds++ {
				f = c.measure(time.Second)
			}
			t.Logf("replaced %v: caught up within %d s, at %.2f links", replaced, seconds, f.rate)
			assert.Less(t, f.lag, 0.1)
			assert.Greater(t, f.rate, 0.75)
			require.NoError(t, <-edited)
		})
	}
}

func TestLinksGoRoundAFollowerThatFails(t *testing.T) {
	for _, fault := range []struct {
		name string
		do   func(c *cluster, p process.ID)
	}{
		{"killed", func(c *cluster, p process.ID) { c.Kill(p) }},
		{"silent", func(c *cluster, p process.ID) { c.Isolate(p) }},
		{"cut from its predecessor", func(c *cluster, p process.ID) { c.Cut(p-1, p) }},
	} {
		var longest time.Duration
		for _, n := range []int{3, 5} {
			for p := process.ID(2); int(p) <= n; p++ {
				if n == 5 && !sweep.Takes(int(p), 3) { // Three processes have a head and a tail already.
					continue
				}
				s := loaded(n)
				s.run(t, func(c *cluster) {
					pass(200 * time.Millisecond)
					fault.do(c, p)
					f := c.measure(700 * time.Millisecond)
					queue := time.Duration(s.flight*s.size) * time.Second / link
					longest = max(longest, f.longest)
					bound := queue + seasons.DefaultOptions().Omega.Timeout
					assert.Less(t, f.longest, bound, "%s %v", fault.name, p)
					assert.Greater(t, f.rate, 0.8/float64(n-1), "%s %v", fault.name, p)
				})
			}
		}
		t.Logf("%s: the longest wait is %v", fault.name, longest.Round(time.Millisecond))
	}
}

func TestLinksPutASlowUplinkLast(t *testing.T) {
	cases := []struct {
		processes int
		slow      process.ID
	}{{5, 2}, {5, 4}, {3, 2}}
	for _, x := range cases[:sweep.Size(1, len(cases))] {
		s := setting{variant: chained, processes: x.processes, size: 32 << 10, flight: 16}
		s.run(t, func(c *cluster) {
			pass(300 * time.Millisecond)
			c.Limit(x.slow, 8*link/5, 8*link)
			pass(3 * time.Second)
			f := c.measure(10 * time.Second) // One detour may end the lag from the former order.
			t.Logf("%v of %d is slow: %.2f links at all processes", x.slow, x.processes, f.slowest)
			assert.Greater(t, f.slowest, 1/float64(x.processes-1))
			assert.Less(t, f.copies, 1.5) // Each new order would send values again.
		})
	}
}

func TestLinksPutSlowDownlinksLast(t *testing.T) {
	setting{variant: chained, processes: 5, size: 32 << 10, flight: 16}.run(t, func(c *cluster) {
		c.Limit(4, 8*link, 8*link/100)
		c.Limit(5, 8*link, 8*link/100)
		pass(5 * time.Second)
		f := c.measure(2 * time.Second)
		t.Logf("%.2f links at the leader, which sends %.2f bytes for each delivered one", f.rate, f.copies)
		assert.Greater(t, f.rate, 0.5)
		assert.Less(t, f.copies, 1.5)
	})
}

// Each first hop is late here, until the leader has found that its own uplink is slow.
func TestThinLinksAreNoFault(t *testing.T) {
	for i, n := range []int{3, 5, 3} {
		down := i == 2
		setting{variant: chained, processes: n, size: 16 << 10, flight: 1}.run(t, func(c *cluster) {
			if down {
				c.Kill(2) // No other majority is left to try.
			}
			for _, p := range c.Running() {
				c.Limit(p, 256_000, 256_000)
			}
			pass(6 * time.Second)
			f := c.measure(12 * time.Second)
			t.Logf("%d processes: the leader sends %.2f bytes for each delivered one", n, f.copies)
			assert.Less(t, f.copies, 2.0) // Heartbeats count too. Direct WRITEs would make it n or more.
		})
	}
}

func TestLinksCostEachHopOfTheQuorum(t *testing.T) {
	for _, n := range []int{3, 5} {
		for _, size := range []int{128, 64 << 10} {
			var waits []time.Duration
			for _, variant := range []string{catalog.Default, chained} {
				setting{variant: variant, processes: n, size: size, flight: 1}.run(t, func(c *cluster) {
					waits = append(waits, c.measure(time.Duration(20+size/200)*time.Millisecond).median)
				})
			}
			t.Log(fmt.Sprintf("%d processes, %d bytes: the default and the chain wait", n, size), waits)
			assert.LessOrEqual(t, waits[1], waits[0]+waits[0]/10)
		}
	}
}
