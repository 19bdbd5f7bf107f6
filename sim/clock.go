package sim

import "time"

// mostHoursAhead bounds the lead of a clock over the world's time. The lead is whole hours, so it outlasts
// any run, and a trace still shows the world's time in the seconds.
const mostHoursAhead = 999

// drawClockAhead returns the lead of a new incarnation's clock over the world's time. Like Rand, it depends
// only on the seed, the process and the incarnation.
func (h *Host) drawClockAhead() time.Duration {
	w := h.world
	if !w.Strict || w.oneClock {
		return 0
	}
	// A real clock begins near zero, where a time that was never set looks recent. So does one of each run.
	youngest := w.all[w.Seed%uint64(len(w.all))]
	if h.id == youngest && h.incarnation == 1 {
		return 0
	}
	hours := 1 + rng(w.Seed, ^h.stream()).IntN(mostHoursAhead)
	return time.Duration(hours) * time.Hour
}

// longestTimer is that of a real process. The end of a longer one could overflow.
const longestTimer = time.Duration(1 << 62)

type hostClock struct{ host *Host }

func (c hostClock) Now() time.Duration { return c.host.world.now + c.host.clockAhead }

func (c hostClock) After(d time.Duration, fire func()) (cancel func()) {
	w := c.host.world
	w.watchTimer(c.host.id, d)
	d = min(max(d, 0), longestTimer)
	t := c.host.later(d, fire)
	w.continueChain(t)
	if a := w.events.agenda; a != nil {
		a.timer(d, fire)
	}
	return func() { c.host.cancel(t) }
}
