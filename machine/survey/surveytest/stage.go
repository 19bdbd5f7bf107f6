package surveytest

import (
	"slices"
	"time"

	"paxon/internal/tooling/strict"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// Hop is the time that a message or an operation of a disk takes on a Stage.
const Hop = time.Millisecond

// Stage is a Cluster that a script steers. A crash loses the fsyncs in flight.
type Stage struct {
	*Cluster
	// Sent is called with each message between two processes. It may be nil.
	Sent func(m process.Message)
	// Fsyncs counts the operations on the processes' own disks.
	Fsyncs int

	delays []func(from, to process.ID, m process.Message) time.Duration
}

// timed is the driver of a Stage.
type timed struct {
	sim.Driver
	strict.Timed
}

// NewStage starts the processes of a variant that comes from survey.With, and waits for the election.
func NewStage(v seasons.Variant, processes int, o seasons.Options) *Stage {
	s := &Stage{}
	s.Cluster = newCluster(sim.NewWorld(processes, timed{Driver: s}), v, o)
	s.Volatile = v.Storage == seasons.None
	if v.Disks {
		s.Disks = sim.NewDisks(s.World, 3, func(int) time.Duration { return Hop })
	}
	for _, p := range s.All() {
		s.Start(p)
	}
	s.Pass(time.Second / 2)
	return s
}

// Never is the delay of a message that is lost.
const Never = time.Hour

// Delay holds up the messages of type M from a process: those to the receivers given, or else all.
func Delay[M any](s *Stage, d time.Duration, sender process.ID, receivers ...process.ID) {
	s.delays = append(s.delays, func(from, to process.ID, m process.Message) time.Duration {
		if _, is := m.(M); is && from == sender && (receivers == nil || slices.Contains(receivers, to)) {
			return d
		}
		return 0
	})
}

// Mend ends all delays for the messages that are sent from now on.
func (s *Stage) Mend() { s.delays = nil }

// End mends the links and the elections, and waits for all reads. It returns the first violation.
func (s *Stage) End() *sim.Violation {
	s.Mend()
	s.Elect(0, s.All()...)
	return s.finish()
}

// Message implements sim.Driver.
func (s *Stage) Message(from, to process.ID, packet retransmit.Packet) []time.Duration {
	if s.Sent != nil {
		s.Sent(packet.Body)
	}
	d := Hop
	for _, delay := range s.delays {
		d += delay(from, to, packet.Body)
	}
	return []time.Duration{d}
}

// Disk implements sim.Driver.
func (s *Stage) Disk(process.ID) time.Duration {
	s.Fsyncs++
	return Hop
}

// Survives implements sim.Driver.
func (*Stage) Survives(process.ID, int) int { return 0 }
