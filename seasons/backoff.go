package seasons

import (
	"time"

	"paxon/process"
)

// doublings is how often the pause of a leader in a duel doubles.
const doublings = 4

// backoff is tob.Parts.Backoff. The longest pause is the interval of the heartbeats, which end a duel.
func backoff(clock process.Clock, interval time.Duration) func(pauses int, resume func()) {
	return func(pauses int, resume func()) { clock.After(interval>>max(doublings-pauses, 0), resume) }
}

// pacing is tob.Parts.Pacing. It needs a host with ordered links, whose clock tells the time.
func pacing(h Host) process.Monotonic {
	if clock, tells := h.Clock.(process.Monotonic); tells && h.Ordered != nil {
		return clock
	}
	return nil
}
