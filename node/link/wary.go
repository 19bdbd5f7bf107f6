package link

import (
	"fmt"
	"sync"
	"time"

	"paxon/process"
)

// The bounds of Config.Wary.
const (
	// byzantineBatch is the most packets of one call of Receive. Each may cost the check of a signature.
	byzantineBatch = 128
	// A peer may greet greetBurst times at once, and then once in greetEvery. A greeting may cost an fsync
	// and a line in the log.
	greetBurst = 64
	greetEvery = 100 * time.Millisecond
)

// allowance is a token bucket for the greetings of one peer. It is safe for concurrent use.
type allowance struct {
	mu   sync.Mutex
	full time.Time // When all tokens are back.
}

// take reports whether there is a token, and uses it.
func (a *allowance) take(now time.Time) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	owed := max(a.full.Sub(now), 0) + greetEvery
	if owed > greetBurst*greetEvery {
		return false
	}
	a.full = now.Add(owed)
	return true
}

// hasty returns why a process that has proved its number must be refused for now, or an empty string.
func (l *Links) hasty(from process.ID) string {
	p := l.peer(from)
	if !l.config.Wary || p == nil || p.greetings.take(time.Now()) {
		return ""
	}
	return fmt.Sprintf("%v begins a handshake with %v more than %d times a second: try again later",
		from, l.config.Self, time.Second/greetEvery)
}
