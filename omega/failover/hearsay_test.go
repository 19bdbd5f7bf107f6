package failover_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// trickle gives p5 bytes of the leader for a time, as a thin line does.
func (c *cluster) trickle(d time.Duration) {
	for end := c.now + d; c.now < end; c.run(ms) {
		c.at(5).Arriving(1)
	}
}

func TestAThinLineKeepsNoFrozenLeader(t *testing.T) {
	for name, x := range map[string]struct {
		before, within time.Duration
	}{
		"the leader has answered promptly since": {timeout, 15 * ms},
		"the congestion is new":                  {interval, timeout + 2*interval},
	} {
		c := started(t, 5)
		c.trickle(x.before)
		c.requireNoChange(t)
		c.pause(true, 1)
		c.waiting = true
		c.trickle(x.within)
		require.Equal(t, ids{2, 2, 2}, c.trusted(2, 3, 4), name)
	}
}

// Only p5 gets long packets, as beside auxiliaries.
func TestVotersThatHearTheLeaderWellDoNotStarve(t *testing.T) {
	c := started(t, 5)
	c.clog(3*timeout, ms, func(from, to process.ID) bool { return from == 1 && to == 2 }, func() {
		c.at(5).Arriving(1)
	})
	c.requireNoChange(t)
}

// The short packets of the others wait in the same queue, and one of them may be lost there.
func TestAFeedThatFillsTheUplinkDeposesNoLeader(t *testing.T) {
	c := started(t, 5)
	c.delay = func(from, _ process.ID) time.Duration {
		if from == 1 {
			return 20 * ms
		}
		return step
	}
	c.waiting = true
	c.trickle(3 * timeout)
	c.clog(200*ms, ms, fromLeader, func() { c.at(5).Arriving(1) })
	c.requireNoChange(t)
}
