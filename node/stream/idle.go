package stream

import (
	"time"

	"paxon/internal/rows"
)

// busyPolls is how many polls in vain follow each other without a system call. They take about as long as the
// answer of a process on another core.
const busyPolls = 32

// idler paces a goroutine that polls. It spins first, then yields its core before each poll, and then sleeps.
// With more processes than cores, the awaited one may need this very core.
type idler struct {
	polls int // In vain, in a row.
	since time.Time
}

// tired is called after each poll. It reports whether the goroutine should sleep.
func (i *idler) tired(changed bool, spin time.Duration) bool {
	i.polls++
	switch {
	case changed:
		i.polls = 0
	case spin < 0:
		return true
	case i.polls == busyPolls:
		i.since = time.Now()
	case i.polls > busyPolls:
		if time.Since(i.since) > spin {
			return true
		}
		rows.Yield()
	}
	return false
}
