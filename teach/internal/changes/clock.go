package changes

import (
	"time"

	"paxon/process"
)

// periodic is above each back-off, and below the wait of each periodic timer.
const periodic = time.Hour

// clock holds the periodic timers back, so that a run comes to rest. It keeps the collector's timer for tick.
// That is the first periodic one of an incarnation, and each tick sets it again.
type clock struct {
	process.Clock
	collector func() // Nil until the collector has set its timer.
}

func newClock(c process.Clock) *clock { return &clock{Clock: c} }

// After is process.Clock.
func (c *clock) After(d time.Duration, fire func()) (cancel func()) {
	if d < periodic {
		return c.Clock.After(d, fire)
	}
	if c.collector == nil {
		c.collector = fire
	}
	return func() {}
}

// tick fires the collector's timer.
func (c *clock) tick() {
	fire := c.collector
	c.collector = nil
	fire()
}
