package node

import (
	"time"

	"paxon/internal/hidden"
)

// wallSteps lets a test step the wall clock of one process. The function returns the sum of its steps.
type wallSteps = hidden.Field[func() time.Duration] //nolint:unused // Package hidden reaches it.

// stopwatch implements process.Monotonic. It belongs to the loop.
type stopwatch struct {
	*clock
	steps    func() time.Duration // That of wallSteps. Nil outside of tests.
	last     time.Time
	lastWall time.Time
	elapsed  time.Duration // Until last.
}

func newStopwatch(post func(call func()), steps func() time.Duration) *stopwatch {
	s := &stopwatch{clock: newClock(post), steps: steps}
	s.last, s.lastWall = s.read()
	return s
}

// read returns the present time twice: with Go's monotonic clock, and with the wall clock alone.
func (s *stopwatch) read() (now, wall time.Time) {
	now = time.Now()
	wall = now.Round(0)
	if s.steps != nil {
		wall = wall.Add(s.steps())
	}
	return now, wall
}

// Now follows Go's monotonic clock, which may stand still while the machine is suspended. So it follows the
// wall clock where that has advanced by clearly more. A step of the wall clock can only end a lease early.
func (s *stopwatch) Now() time.Duration {
	now, wall := s.read()
	passed := now.Sub(s.last)
	if onWall := wall.Sub(s.lastWall); onWall > passed+time.Millisecond {
		passed = onWall
	}
	s.last, s.lastWall = now, wall
	s.elapsed += passed
	return s.elapsed
}

// Steady is the time that follows no wall clock: see process.Monotonic.
func (s *stopwatch) Steady() time.Duration { return time.Since(s.origin) }
