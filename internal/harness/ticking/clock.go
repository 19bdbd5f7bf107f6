package ticking

import (
	"time"

	"paxon/process"
)

// Clock counts ten ticks of another clock for each timer.
type Clock struct{ Of process.Clock }

// After implements process.Clock.
func (c Clock) After(d time.Duration, fire func()) (cancel func()) {
	const ticks = 10
	left := ticks
	var tick, stop func()
	tick = func() {
		if left == 0 {
			fire()
			return
		}
		left--
		stop = c.Of.After(d/ticks, tick)
	}
	tick()
	return func() { stop() }
}
