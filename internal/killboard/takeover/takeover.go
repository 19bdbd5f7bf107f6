package takeover

import (
	"fmt"
	"time"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// Quick is the name of the property.
const Quick = "FO3 Quick takeover"

// hop is the time that a message or an operation of a disk takes.
const hop = 500 * time.Microsecond

// Stage is a cluster under the requests of a client at its last process.
type Stage struct {
	*sim.World
	monitor  *sim.Monitor
	requests int
	waits    bool
	asked    time.Duration // When the last request began.
	longest  time.Duration // That a request has waited.
}

// NewStage starts the processes, and runs until one leads and the followers know their distances.
func NewStage(v seasons.Variant, processes int) *Stage {
	s := &Stage{World: sim.NewWorld(processes, prompt{})}
	s.monitor, s.Marks, s.Volatile = sim.NewMonitor(s.World), &sim.Marks{}, v.Storage == seasons.None
	s.Build = s.monitor.Build(v, seasons.DefaultOptions())
	for _, p := range s.All() {
		s.Start(p)
	}
	s.Until(400 * time.Millisecond)
	s.Serve(100 * time.Millisecond)
	s.longest = 0
	return s
}

// Process is the present incarnation of a process that is up.
func (s *Stage) Process(p process.ID) *seasons.Process {
	running, _ := s.Host(p).Actor().(*seasons.Process)
	return running
}

func (s *Stage) client() process.ID { return s.All()[len(s.All())-1] }

// Leader is the one that the process of the client elects, 0 for none.
func (s *Stage) Leader() process.ID {
	leader, _ := s.Process(s.client()).Leader()
	return leader
}

// Serve lets the client send requests for some time.
func (s *Stage) Serve(d time.Duration) {
	for end := s.Now() + d; s.Now() < end; {
		if !s.waits {
			s.ask()
		}
		s.Step()
		s.longest = max(s.longest, s.Now()-s.asked)
	}
}

func (s *Stage) ask() {
	s.requests++
	s.waits, s.asked = true, s.Now()
	p, payload := s.client(), fmt.Sprint("m", s.requests)
	s.Call(p, func() {
		note := s.monitor.Broadcast(p, payload, false)
		s.Process(p).TOB().Broadcast([]byte(payload), func(o tob.Outcome) {
			note(o)
			s.waits = false
		})
	})
}

// Violation is the first violation of Quick or of a property of sim.Monitor, nil if there is none.
func (s *Stage) Violation() *sim.Violation {
	most := seasons.DefaultOptions().Omega.Timeout / 5
	if v := s.monitor.Violation(); v != nil || s.longest <= most {
		return v
	}
	detail := fmt.Sprintf("a request has waited for %v: expected at most %v", s.longest, most)
	return &sim.Violation{Property: Quick, Detail: detail, At: s.Now()}
}

// Longest is the longest time that a request has waited since the beginning of the script.
func (s *Stage) Longest() time.Duration { return s.longest }

// prompt is the driver of a Stage.
type prompt struct{}

func (prompt) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{hop}
}
func (prompt) Disk(process.ID) time.Duration { return hop }
func (prompt) Survives(process.ID, int) int  { return 0 }
