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
