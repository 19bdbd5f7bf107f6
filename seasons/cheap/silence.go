package cheap

import (
	"slices"
	"time"

	"paxon/omega"
	"paxon/process"
)

// suspectedFor is how many times Omega.Timeout a member is suspected before it is demoted. A demotion takes
// the cluster's tolerance until the member is back, so a short pause should not cause one.
const suspectedFor = 2

// silence measures for how long Ω has suspected each process.
type silence struct {
	clock    process.Clock
	net      process.Net[omega.Heartbeat]
	omega    omega.Sourced
	interval time.Duration
	limit    time.Duration
	lasts    map[process.ID]time.Duration // Up to limit.
}

func (s *silence) start(
	clock process.Clock, net process.Net[omega.Heartbeat], o omega.Sourced, c omega.Config,
) {
	*s = silence{clock, net, o, c.Interval, suspectedFor * c.Timeout, map[process.ID]time.Duration{}}
	clock.After(s.interval, s.tick)
}

func (s *silence) tick() {
	heard := s.omega.Sources()
	for _, p := range s.net.All() {
		if slices.Contains(heard, p) {
			delete(s.lasts, p)
		} else {
			s.lasts[p] = min(s.lasts[p]+s.interval, s.limit)
		}
	}
	s.clock.After(s.interval, s.tick)
}

// failed is tob.Editing.Failed.
func (s *silence) failed(p process.ID) bool {
	lasts, silent := s.lasts[p]
	return silent && lasts == s.limit && !slices.Contains(s.omega.Sources(), p)
}
