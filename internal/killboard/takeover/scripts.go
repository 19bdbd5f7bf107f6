package takeover

import (
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// Script is one way in which the leader fails.
type Script func(s *Stage)

// aftermath is longer than any wait that Quick allows.
const aftermath = 100 * time.Millisecond

// Play plays the script on a new Stage, and returns the first violation or nil.
func (script Script) Play(v seasons.Variant, processes int) *sim.Violation {
	s := NewStage(v, processes)
	script(s)
	return s.Violation()
}

// Kill crashes the leader. The other processes get a hint after its last messages.
func Kill(s *Stage) { s.kill(s.Leader()) }

func (s *Stage) kill(leader process.ID) {
	s.Crash(leader)
	s.At(hop, func() {
		for _, p := range s.All() {
			s.Hint(p, leader)
		}
	})
	s.Serve(aftermath)
}

// Resign makes the leader resign, and kills it when it is relieved.
func Resign(s *Stage) {
	leader := s.Leader()
	s.Call(leader, s.Process(leader).Resign)
	for end := s.Now() + aftermath; !s.Process(leader).Relieved() && s.Now() < end; {
		s.Serve(1)
	}
	s.kill(leader)
}

// Freeze pauses the leader for less than the time-out, and then lets it run again.
func Freeze(s *Stage) {
	s.Pause(s.Leader(), aftermath, true)
	s.Serve(2 * aftermath)
}

// Limp lets the leader run for only 10 ms in each 100.
func Limp(s *Stage) {
	leader := s.Leader()
	for range 4 {
		s.Pause(leader, 90*time.Millisecond, false)
		s.Serve(100 * time.Millisecond)
	}
}
