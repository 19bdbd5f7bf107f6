package omega

import (
	"slices"
	"time"

	"paxon/process"
)

// start is the time until a process trusts its first leader. Only Config.OrderlyStart has one.
type start struct {
	lasts bool
	// The time without any fit process, and the time with one that this process has passed over.
	vacant, waited time.Duration
	waits          bool
}

// beat counts an interval.
func (s *start) beat(interval time.Duration) {
	if s.waits {
		s.waited += interval
	} else if s.lasts {
		s.vacant += interval
	}
}

// first returns best, the best fit process, or 0 while a better one may still become fit. A process learns of
// its own fitness before that of the others. So each would lead for a moment, and the leaders would duel.
//
// The wait ends when a peer trusts best, or after Config.Timeout. It is longer for a process that is heard,
// by the time that best has needed. That time grows with the round trip.
func (d *Detector) first(best process.ID) process.ID {
	s := &d.start
	if !s.lasts {
		return best
	}
	trusted := slices.ContainsFunc(d.others, func(o *other) bool { return o != nil && o.trusts == best })
	r := d.roster()
	s.waits = best != 0 && !trusted && slices.ContainsFunc(r.Voters, func(p process.ID) bool {
		most := d.config.Timeout
		if o := d.other(p); o != nil && o.onList {
			most = min(most+s.vacant, d.config.MaxTimeout)
		}
		better := p < best && !d.before(best, p, r) || p > best && d.Epoch(p) > 0 && d.before(p, best, r)
		return better && s.waited < most && (d.hooks.MayLead == nil || d.hooks.MayLead(p))
	})
	if s.waits {
		return 0
	}
	s.lasts = best == 0
	return best
}
