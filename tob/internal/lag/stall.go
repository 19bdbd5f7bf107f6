package lag

import "time"

// These count the regular heartbeats of one process.
const (
	// missingBeats are enough to pull, unless another process is the source or the leader.
	missingBeats = 2
	// switchBeats are enough in any case. A PULL, a read of the history and the first byte take less.
	switchBeats = 8
	// mostBeats bounds each count. After so many without a delivery, arriving bytes count no more. They may
	// be WRITEs to reject, of a leader that does not hear this process.
	mostBeats = 512
)

// bunched is the distance of heartbeats that have waited in a link together. They count as one.
const bunched = time.Millisecond

// Stall counts the regular heartbeats of a peer that is ahead, since this process last delivered.
type Stall struct {
	beats   int           // All of them.
	idle    int           // Those since the last bytes that may help, and since the last change of source.
	counted time.Duration // When CountAt has counted the last one.
}

// Missing reports whether the next instance should have come by itself.
func (s *Stall) Missing() bool { return s.idle >= missingBeats }

// Overdue reports whether even a PULL should have brought it.
func (s *Stall) Overdue() bool { return s.idle >= switchBeats }

// Within reports whether so many hops explain the stall. Each may take as long as a change of source.
func (s *Stall) Within(hops int) bool { return s.beats < switchBeats*hops }

// Count takes a heartbeat.
func (s *Stall) Count() {
	s.beats = min(s.beats+1, mostBeats)
	s.idle = min(s.idle+1, switchBeats)
}

// CountAt is Count for a process that can tell the time.
func (s *Stall) CountAt(now time.Duration) {
	if now-s.counted >= bunched {
		s.counted = now
		s.Count()
	}
}

// Arriving hears that bytes have come which may help.
func (s *Stall) Arriving() {
	if s.beats < mostBeats {
		s.idle = 0
	}
}

// Renew gives a new source the full time to answer.
func (s *Stall) Renew() { s.idle = 0 }

// End hears that this process has delivered, or that the peer is not ahead.
func (s *Stall) End() { s.beats, s.idle = 0, 0 }
