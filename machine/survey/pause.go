package survey

import (
	"time"

	"paxon/process"
)

// The next survey begins when none is open. It waits for that at most one stride for each open survey, so
// surveys seldom overlap on a LAN. Or it waits for a tenth of the age of the oldest, if that is longer. So a
// read loses about 5 % however slow the links are, and a year without a quorum leaves some 200 surveys open.
const (
	stride    = time.Millisecond
	partOfAge = 10
)

// pause is the time between two surveys.
type pause struct {
	clock  process.Clock
	lasts  bool
	since  time.Duration
	cancel func() // Stops its timer. It is nil if it has none.
	// quick says that the last pause was shorter than a stride. The next one then gets no timer, because even
	// a cancelled timer wakes an idle process.
	quick bool
}

// begin starts a pause after a survey. It lasts until no survey is open.
func (p *pause) begin(after *poll) {
	p.lasts = true
	p.since, _ = p.now()
	after.began = p.since
}

// limit has overdue called if the open surveys take too long.
func (p *pause) limit(open []poll, overdue func()) {
	longest := max(time.Duration(len(open))*stride, (p.since-open[0].began)/partOfAge)
	p.cancel = p.clock.After(longest, overdue)
}

func (p *pause) end() {
	if !p.lasts {
		return
	}
	if p.cancel != nil {
		p.cancel()
	}
	now, tells := p.now()
	*p = pause{clock: p.clock, quick: tells && now-p.since < stride}
}

func (p *pause) now() (now time.Duration, tells bool) {
	if clock, is := p.clock.(process.Monotonic); is {
		return clock.Now(), true
	}
	return 0, false
}
