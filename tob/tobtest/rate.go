package tobtest

import (
	"fmt"
	"time"
)

// rate bounds the events in each span of virtual time. So it ends a run whose parts loop.
type rate struct {
	span   time.Duration
	most   int
	began  time.Duration // The present span.
	events int           // In the present span.
}

// count counts an event, and fails if its span has too many.
func (r *rate) count(now time.Duration) error {
	if now-r.began >= r.span {
		r.began, r.events = now, 0
	}
	r.events++
	if r.events > r.most {
		return fmt.Errorf("time crawls, with over %d events in %v: look for a timer that is "+
			"far too short, and for messages that multiply", r.most, r.span)
	}
	return nil
}
