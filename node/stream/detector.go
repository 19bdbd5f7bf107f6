package stream

import (
	"time"

	"paxon/process"
)

// beatsPerTimeout is how often a process beats, and looks at the others, within a timeout.
const beatsPerTimeout = 8

// beat raises this process's heartbeat to the next even number. An odd one says that it has closed.
func (s *Stream) beat() {
	own := s.rows.Beat(s.config.Process)
	own.Store((own.Load() | 1) + 1)
}

// suspects reports whether a process is silent, or has closed.
func (s *Stream) suspects(p process.ID) bool {
	return s.silent.Load()&(1<<(p-1)) != 0 || s.rows.Beat(p).Load()&1 != 0
}

// detect beats, and notes which processes are silent. It counts its own ticks, so a pause of the whole
// machine raises no suspicion.
func (s *Stream) detect() {
	ticker := time.NewTicker(s.config.Timeout / beatsPerTimeout)
	defer ticker.Stop()
	beats, missed := make([]uint64, s.config.Processes), make([]int, s.config.Processes)
	for {
		select {
		case <-s.stopped.Done():
			return
		case <-ticker.C:
		}
		s.beat()
		var silent uint64
		for i, p := range s.rows.All() {
			missed[i]++
			if now := s.rows.Beat(p).Load(); now != beats[i] {
				beats[i], missed[i] = now, 0
			}
			if missed[i] >= beatsPerTimeout {
				silent |= 1 << i
			}
		}
		before := s.silent.Swap(silent)
		for i, p := range s.rows.All() {
			if silent&^before&(1<<i) != 0 && s.config.Suspected != nil {
				s.config.Suspected(p)
			}
		}
		if before != silent {
			s.rows.Wake()
		}
	}
}

// elect begins a term if there is no leader, and all processes before this one are suspected.
func (s *Stream) elect() (began bool) {
	if leader := s.log.Leader(); leader == s.config.Process || leader != 0 && !s.suspects(leader) {
		return false
	}
	for p := process.ID(1); p < s.config.Process; p++ {
		if !s.suspects(p) {
			return false
		}
	}
	s.log.Lead()
	return true
}
