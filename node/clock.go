package node

import "time"

// clock implements process.Clock: timers fire on the event loop.
type clock struct{ post func(call func()) bool }

// After calls fire on the loop once d has passed. Cancel also works while the call waits in the inbox.
func (c clock) After(d time.Duration, fire func()) (cancel func()) {
	cancelled := false // Belongs to the loop.
	timer := time.AfterFunc(d, func() {
		c.post(func() {
			if !cancelled {
				fire()
			}
		})
	})
	return func() {
		cancelled = true
		timer.Stop()
	}
}

// stopwatch implements process.Monotonic. It belongs to the loop.
type stopwatch struct {
	clock
	last    time.Time
	elapsed time.Duration // Until last.
	rider   rider
}

// rider is the timer of Beside.
type rider struct {
	length time.Duration
	set    time.Time
	fire   func() // Nil if no timer is set.
	cancel func()
}

// slack is the part of its length, one in so many, by which a rider may be early or late.
const slack = 8

// After implements process.Clock. The timer takes the rider along, if that has its length and is nearly due.
func (s *stopwatch) After(d time.Duration, fire func()) (cancel func()) {
	if d != s.rider.length {
		return s.clock.After(d, fire)
	}
	return s.clock.After(d, func() {
		fire()
		if r := s.rider; r.fire != nil && time.Since(r.set) >= d-d/slack {
			r.cancel()
			r.fire()
		}
	})
}

// Beside sets a timer for periodic work that need not be exact. One part of a process may use it. The timer
// fires together with another one of the same length, such as that of the heartbeats, if that is near.
// Otherwise it fires a little late, and so comes nearer in each period. An idle process then wakes half as
// often, and sends both messages in one write.
func (s *stopwatch) Beside(d time.Duration, fire func()) {
	s.rider = rider{length: d, set: time.Now(), fire: func() {
		s.rider.fire = nil
		fire()
	}}
	s.rider.cancel = s.clock.After(d+d/slack, s.rider.fire)
}

func newStopwatch(post func(call func()) bool) *stopwatch {
	return &stopwatch{clock: clock{post}, last: time.Now()}
}

// Now follows Go's monotonic clock, which may stand still while the machine is suspended. So it follows the
// wall clock where that has advanced by clearly more. A step of the wall clock can only end a lease early.
func (s *stopwatch) Now() time.Duration {
	now := time.Now()
	passed := now.Sub(s.last)
	if wall := now.Round(0).Sub(s.last); wall > passed+time.Millisecond {
		passed = wall
	}
	s.last, s.elapsed = now, s.elapsed+passed
	return s.elapsed
}
