package survey

import (
	"time"

	"paxon/register"
	"paxon/seasons"
)

// Pass lets readers use a lease without the event loop. A reader takes the newest pass after its call, and
// looks at the clock after that (trap A5). The zero Pass never holds.
type Pass struct {
	Next  register.Instance // The result of a read.
	Until time.Duration     // By the clock of the host.
}

// Lasts is for how long the pass still holds. It has ended unless that is positive.
func (p Pass) Lasts(now time.Duration) time.Duration {
	if p.Next == 0 {
		return 0
	}
	return p.Until - now
}

// Publish sets the function that gets each new pass, on the event loop. The earlier pass is void when the
// function returns. Only a lease that is a seasons.Lender gives passes. The broadcast must have been built.
func (r *Reads) Publish(to func(Pass)) {
	if lender, lends := r.parts.Lease.(seasons.Lender); lends {
		r.issue = func() {
			if next, ok := r.Immediate(); ok {
				to(Pass{next, lender.Until()})
			} else {
				to(Pass{})
			}
		}
		lender.Notify(r.issue)
	}
}

func (r *Reads) reissue() {
	if r.issue != nil {
		r.issue()
	}
}
