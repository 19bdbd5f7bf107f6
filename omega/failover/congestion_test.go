package failover_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// clog holds the heartbeats on some links back while requests wait. Piece is called once in each gap.
func (c *cluster) clog(d, gap time.Duration, held func(from, to process.ID) bool, piece func()) {
	end := c.now + d
	c.delay = func(from, to process.ID) time.Duration {
		if held(from, to) {
			return max(end-c.now, step)
		}
		return step
	}
	for c.waiting = true; c.now < end; c.run(gap) {
		piece()
	}
}

func fromLeader(from, _ process.ID) bool { return from == 1 }

func (c *cluster) requireNoChange(t *testing.T) {
	t.Helper()
	for _, e := range c.ends {
		require.Empty(t, e.changes)
	}
}

// The followers get their pieces in turn, so a quorum hears nothing for longer than the patience.
func TestAFullUplinkDeposesNoLeader(t *testing.T) {
	c, turn := started(t, 5), process.ID(0)
	c.clog(3*timeout, 26*ms, fromLeader, func() {
		c.at(2 + turn%4).Arriving(1)
		turn++
	})
	c.requireNoChange(t)
}

func TestAStarvedFollowerBelievesTheOthers(t *testing.T) {
	c := started(t, 3)
	c.clog(3*timeout, ms, fromLeader, func() { c.at(3).Arriving(1) })
	c.requireNoChange(t)
}

func TestProbesBehindLongForwardsDeposeNoLeader(t *testing.T) {
	c := started(t, 3)
	c.clog(3*timeout, ms, func(_, to process.ID) bool { return to == 1 }, func() {
		c.at(1).Arriving(2)
		c.at(1).Arriving(3)
	})
	c.requireNoChange(t)
}

func TestWholeValuesOnAFullUplinkDeposeNoLeader(t *testing.T) {
	c, turn := started(t, 5), process.ID(0)
	c.clog(timeout/2, 13*ms, fromLeader, func() {
		c.at(2 + turn%4).Alive(1)
		c.at(2+turn%4).Carried(1, 32<<10)
		turn++
	})
	c.requireNoChange(t)
}

func TestAFrozenLeaderIsReplacedAfterLongMessages(t *testing.T) {
	for name, x := range map[string]struct {
		load   func(c *cluster, p process.ID)
		within time.Duration
	}{
		"a fast link": {func(c *cluster, p process.ID) {
			c.at(p).Arriving(1)
			c.at(p).Alive(1)
			c.at(p).Carried(1, 64<<10)
		}, 15 * ms},
		"a full link": {func(c *cluster, p process.ID) { c.at(p).Arriving(1) }, timeout + interval},
	} {
		c := started(t, 3)
		c.clog(timeout, ms, func(_, _ process.ID) bool { return false }, func() {
			x.load(c, 2)
			x.load(c, 3)
		})
		c.requireNoChange(t)
		c.pause(true, 1)
		c.run(x.within)
		require.Equal(t, ids{2, 2}, c.trusted(2, 3), name)
	}
}

func TestDoubtIsBackAfterTheCongestion(t *testing.T) {
	c := started(t, 3)
	c.clog(20*ms, ms, fromLeader, func() { c.at(2).Arriving(1) })
	c.waiting = false // A leader that stayed silent while requests wait would be pinged later and later.
	c.run(interval + 10*ms)
	c.waiting = true
	c.pause(true, 1)
	c.run(15 * ms)
	require.Equal(t, ids{2, 2}, c.trusted(2, 3))
}

// The leader sends only heartbeats while requests wait, as it does with a slow disk. So the pings back off.
func TestALeaderThatWasOftenSilentIsReplacedAtMostFiveTicksLater(t *testing.T) {
	const usual, fiveTicks = 15 * ms, 10 * ms
	for freeze := time.Duration(0); freeze < interval; freeze += 7 * ms {
		c := started(t, 3)
		c.clog(20*ms, ms, fromLeader, func() { c.at(2).Arriving(1) })
		c.run(2*interval + freeze)
		c.requireNoChange(t)
		c.pause(true, 1)
		c.run(usual + fiveTicks)
		require.Equal(t, ids{2, 2}, c.trusted(2, 3), "frozen after %v", freeze)
	}
}
