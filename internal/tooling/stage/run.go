package stage

import (
	"fmt"
	"slices"
	"time"

	"paxon/conformance"
	"paxon/process"
	"paxon/register"
)

// Bounds of waiting for what must come, for each instance of the window.
const (
	mostSteps = 20000 // Events until nothing is left to happen.
	mostIdle  = 256   // Events of storage and clocks without a message. More are ticks of an idle clock.
)

// A part that resends by a timer piles up messages behind a cut link, or for a process that is down.
const (
	mostHeld     = 256 // For each instance of the window. After so many, Run stops waiting out a fault.
	stepsPerHeld = 8   // Run adds these to mostSteps for each such message: its arrival and its effects.
)

// prompt is a chooser for which storage takes a millisecond. A crash leaves the first kept of the
// operations in flight.
type prompt struct{ kept int }

func (prompt) Disk(process.ID) time.Duration             { return time.Millisecond }
func (c prompt) Survives(_ process.ID, underWay int) int { return min(c.kept, underWay) }

// all is for prompt.kept: everything survives.
const all = 1 << 30

// Run delivers messages in the order in which they were sent, and lets storage and clocks go on. It ends
// when done returns true or nothing is left to happen. Done may be nil.
func (s *Stage) Run(done func() bool) {
	idle := 0
	rejected := 0 // In a row. Once all messages are rejected, the disk or a timer has its turn.
	steps := mostSteps*s.window() + stepsPerHeld*len(s.messages)
	pile := len(s.messages) + mostHeld*s.window()
	for range steps {
		if s.failed() || done != nil && done() {
			return
		}
		switch i, found := s.first(); {
		case found && (rejected < len(s.messages) || !s.eventful()):
			m := s.messages[i]
			again := s.doubling && !m.doubled && m.from != m.to
			m.doubled = m.doubled || again
			if s.arrive(i, again) {
				rejected++
			} else {
				idle, rejected = 0, 0
			}
		case len(s.messages) > pile && s.waitsOutFault(done):
			return
		case idle < mostIdle*s.window() && s.eventful():
			s.World.Step()
			idle, rejected = idle+1, 0
		default:
			return
		}
	}
}

// waitsOutFault reports whether the messages that cannot arrive wait for a fault that ends after this Run.
// Nothing is demanded of the part until then.
func (s *Stage) waitsOutFault(done func() bool) bool {
	diskHangs := s.horizon != 0
	awaitsRecovery := done == nil && s.assumptions.Recovers
	return diskHangs || len(s.cut) > 0 || awaitsRecovery
}

// Doubled delivers every message of run twice, except those of a process to itself.
func (s *Stage) Doubled(run func()) {
	s.doubling = s.assumptions.Duplicates
	run()
	s.doubling = false
}

// eventful reports whether an event of storage or of a clock can happen.
func (s *Stage) eventful() bool {
	at, ok := s.World.Next()
	return ok && (s.horizon == 0 || at <= s.horizon)
}

// Isolate cuts the links between the processes in a set and all others. With an empty set it mends all
// links.
func (s *Stage) Isolate(inside ...process.ID) {
	clear(s.cut)
	for _, p := range s.World.All() {
		for _, q := range s.World.All() {
			if slices.Contains(inside, p) != slices.Contains(inside, q) {
				s.cut[[2]process.ID{p, q}] = true
			}
		}
	}
}

// Crash crashes a process, if the assumptions allow it.
func (s *Stage) Crash(p process.ID) {
	if s.mayCrash(p) {
		s.crash(p)
	}
}

// Recover starts a crashed process again, if the assumptions allow it.
func (s *Stage) Recover(p process.ID) {
	if s.mayRecover(p) {
		s.start(p)
	}
}

func (s *Stage) restart(p process.ID) {
	s.Crash(p)
	s.Recover(p)
}

// Attempt begins an attempt with a value of its own, unless the run is one in which values repeat.
func (s *Stage) Attempt(p process.ID, l register.Instance, k register.Round) *Attempt {
	return s.subject.Attempt(s, p, l, k, s.proposal(p))
}

// Commit makes an attempt of the highest round at a process. If it does not commit, the property named is
// violated. A fast attempt, of number 0, may abort first.
func (s *Stage) Commit(p process.ID, l register.Instance, property string) {
	var a *Attempt
	for range 2 {
		a = s.Attempt(p, l, s.highestRound(p))
		s.Run(func() bool { return a.Done })
		if s.failed() || a.Committed {
			return
		}
		if !a.Done || a.Round.Number > 0 {
			break
		}
	}
	what := "it did not return"
	if a.Done {
		what = fmt.Sprintf("it aborted by %v", a.Aborted)
	}
	s.Fail(property, "%v's operations of round %v, the highest, should commit in L%d: %s",
		p, a.Round, l, what)
}

// demandReturns fails if an operation is still in flight.
func (s *Stage) demandReturns() {
	s.checked.Add(Progress)
	for _, p := range s.World.All() {
		for l := range register.Instance(s.subject.Instances) {
			if c := s.calls[place{p, l + 1}]; c != nil {
				s.Fail(Progress, "%v's %s in L%d does not return after the faults", p, c.what, l+1)
			}
		}
	}
}

// heal ends all faults. It demands that the operations in flight return, and that every process that is up
// commits in every instance.
func (s *Stage) heal() {
	s.Isolate()
	s.horizon = 0
	for _, p := range s.World.All() {
		s.Recover(p)
	}
	s.Run(nil)
	up, acceptors := s.up(), variant(s.assumptions).Roles.AcceptorsOf(s.World.All())
	accepting := slices.DeleteFunc(slices.Clone(acceptors), func(p process.ID) bool { return !s.IsUp(p) })
	if !s.assumptions.Enough.Both(acceptors, accepting) && s.assumptions.Storage != conformance.Shared {
		return
	}
	s.demandReturns()
	for l := range register.Instance(s.subject.Instances) {
		for _, p := range up {
			if s.failed() {
				return
			}
			s.Commit(p, l+1, Progress)
		}
	}
}
