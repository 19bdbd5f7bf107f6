package steward

import (
	"fmt"
	"slices"

	"paxon/tob"
)

// Without stable storage, a restart costs a member its vote until the next configuration (tob.Editing.Lives).
// The member itself asks for one, by an empty edit. So the leader may run any build that knows edits.

const (
	// quietTicks is how long a configuration must be settled before a member asks for the next one. Other
	// edits use that time, so a crash loop does not starve them.
	quietTicks = 3
	// idleTicks bounds the further wait in an idle cluster: 10 s with the default heartbeat.
	idleTicks = 200
)

// revival is the way of one incarnation back to its vote.
type revival struct {
	request
	seen  uint64 // The configuration of the last tick.
	quiet int    // For so many ticks it has been settled.
	over  bool
}

// Voteless reports whether this process is a member that has restarted, and cannot stand in for another one
// yet. It is false for nil.
func (s *Part) Voteless() bool {
	return s != nil && s.tob.Editing.Lives && s.tob.Incarnation > 1 && !s.reviving.over &&
		slices.Contains(s.tob.Configurations.Latest().Members, s.net.Self())
}

// revive asks for the vote of this process once it has caught up.
func (s *Part) revive(c tob.Configuration) {
	r, self := &s.reviving, s.net.Self()
	if idle := s.follow(&r.request, c); !idle || !s.Voteless() {
		return
	}
	settled := s.tob.Settled()
	if r.quiet++; !settled || r.seen != c.Epoch {
		r.seen, r.quiet = c.Epoch, 0
	}
	// Each configuration lengthens the history. In an idle cluster each one also lengthens the wait for the
	// next, until a process in a crash loop no longer outlives that wait.
	wait := quietTicks
	if s.tob.Next() <= c.From {
		wait += int(min(c.Epoch, idleTicks))
	}
	switch {
	case c.Life(self) == s.tob.Incarnation:
		r.over = settled
	case r.quiet >= wait && s.leader() != 0 && s.tob.Pace(self) != tob.Behind:
		s.ask(&r.request, c, tob.Edit{}, fmt.Sprintf("give %v its vote back", self))
	}
}
