package spare

import (
	"time"

	"paxon/omega"
	"paxon/process"
)

// suspicions is the clock of Ω. Ω suspects a process only when a timer fires, so the proposer reads the trust
// list after each timer.
type suspicions struct {
	clock    process.Clock
	omega    omega.Sourced // Nil if Ω does not show its trust list.
	proposer *proposer
	// The order of acceptors is restored when period timers have fired. Nearly all are those of heartbeats.
	// Timers shorter than their interval, such as the ticks of failover, do not count.
	interval      time.Duration
	period, fired int
	heard         int // The length of the trust list at the last timer.
}

func (s *suspicions) After(d time.Duration, fire func()) (cancel func()) {
	return s.clock.After(d, func() {
		fire()
		if s.omega == nil {
			return
		}
		sources := s.omega.Sources()
		if d >= s.interval {
			s.fired++
		}
		if s.fired >= s.period || s.proposer.policy.Forgives && len(sources) > s.heard {
			s.fired = 0
			s.proposer.order.restore()
		}
		s.heard = len(sources)
		s.proposer.avoid(without(s.proposer.All(), sources...))
	})
}
