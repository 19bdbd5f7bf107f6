package stage

import "paxon/process"

// One run of whole attempts in wideEvery is wide: its proposers fill the window of a real process. A group of
// records, a cache or a ring may overflow only then. Such a run costs as much as seven others.
const (
	wideEvery    = 32
	fullWindow   = 16
	wideEpisodes = 2 // Each begins in all instances.

	putsOfAWindow = 2 * fullWindow                    // A promise and a vote in each instance.
	stallTime     = wideEpisodes * mostHops * hopTime // It outlasts the episodes.
)

// widen makes a run wide. One disk stalls within the window, so that a crash parts its records.
func (s *story) widen(processes int) {
	s.style.instances = fullWindow
	s.style.episodes = wideEpisodes
	s.style.pipeline = always
	s.style.narrow = rarely // Most attempts must commit.
	s.style.slowDisk = never
	s.stall.process = process.ID(1 + s.random.IntN(processes))
	s.stall.putsLeft = 1 + s.random.IntN(putsOfAWindow)
}

// window is the Limits.Window of the parts.
func (s *Stage) window() int {
	if wide := s.subject.Instances == fullWindow; wide {
		return fullWindow
	}
	return 1
}

// stall makes one Put of a process take stallTime. The later ones wait behind it.
type stall struct {
	process  process.ID
	putsLeft int // Up to that Put, and with it.
}

// strikes counts a Put of p, and reports whether it is the one that stalls.
func (s *stall) strikes(p process.ID) bool {
	if p != s.process || s.putsLeft == 0 {
		return false
	}
	s.putsLeft--
	return s.putsLeft == 0
}
