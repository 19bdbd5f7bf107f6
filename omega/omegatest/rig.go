package omegatest

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/sim"
)

// The calls of Rig. Each makes a process incorrect for good: healing does not end it.
const (
	Halt   = "halt"   // The process crashes.
	Flap   = "flap"   // It crashes and recovers for ever.
	Stall  = "stall"  // Its disk hangs.
	Deafen = "deafen" // It hears no other process.
	Mute   = "mute"   // No other process hears it.
)

// flapTime is how long a process is up after Flap, and how long it is down.
const flapTime = 50 * time.Millisecond

// Rig lets a sim.Session run failure detectors under the checks of this suite. It is for sim.Subject.Rig.
// A majority stays correct. Each change of Trusted is an event "leader" in the trace.
func Rig(f Factory) func(w *sim.World) sim.Rig {
	return func(w *sim.World) sim.Rig {
		r := &rig{cluster: watch(f, w, nil), faults: map[process.ID]string{}}
		build := w.Build
		w.Build = func(h *sim.Host) sim.Actor {
			return &shown{actor: build(h).(*actor), turn: r.turn}
		}
		return r
	}
}

type rig struct {
	*cluster
	faults map[process.ID]string // The calls so far.
	common process.ID            // As cluster.leader.
	since  time.Duration         // When that or the faults changed last.
}

// shown is a process of a session.
type shown struct {
	*actor
	turn    func(s *shown)
	trusted process.ID
	doomed  bool // Its next crash is planned.
}

func (s *shown) Turn() { s.turn(s) }

// Leader is leader.Leader, for views.
func (s *shown) Leader() (process.ID, bool) { return s.trusted, s.trusted != 0 }

func (r *rig) turn(s *shown) {
	w := r.world
	trusted, ok := s.part.Trusted()
	if !ok {
		trusted = 0
	}
	if trusted != s.trusted {
		s.trusted = trusted
		w.Trace.Event(w.Now(), sim.TraceEvent{Event: "leader", Process: s.Self(), To: trusted})
	}
	r.afflict(s)
	if now := r.leader(); now != r.common {
		r.common, r.since = now, w.Now()
	}
}

// afflict keeps up the fault of a process, also after healing or a recovery by hand.
func (r *rig) afflict(s *shown) {
	w, p := r.world, s.Self()
	switch fault := r.faults[p]; {
	case fault == Stall:
		r.stuck[p] = true
	case fault == Mute || fault == Deafen:
		r.cut(p, fault == Mute, fault == Deafen)
	case fault == Halt:
		r.stuck[p] = true // A later incarnation sends nothing.
		w.Crash(p)
	case fault == Flap && !s.doomed:
		s.doomed = true
		w.Host(p).Clock().After(flapTime, func() {
			w.Crash(p)
			w.At(flapTime, func() {
				if !w.Host(p).Up() {
					w.Start(p)
				}
			})
		})
	}
}

func (*rig) Calls() []sim.Call {
	return []sim.Call{{Name: Halt}, {Name: Flap}, {Name: Stall}, {Name: Deafen}, {Name: Mute}}
}

func (r *rig) Prepare(i sim.Intervention) (func(), error) {
	switch n := len(r.world.All()); {
	case !slices.Contains(r.Calls(), sim.Call{Name: i.Message}):
		return nil, fmt.Errorf("the call %.20q: expected halt, flap, stall, deafen or mute", i.Message)
	case r.incorrect[i.Process] || n-len(r.faults) <= process.Majority(n):
		return nil, fmt.Errorf(
			"a lasting fault at %v: expected a correct process that the majority can spare",
			i.Process)
	}
	return func() {
		r.faults[i.Process], r.incorrect[i.Process], r.since = i.Message, true, r.world.Now()
		r.world.Call(i.Process, func() {})
	}, nil
}

func (*rig) Properties() (always, eventually []string) {
	return []string{Progress, Silent}, []string{Leadership}
}

func (r *rig) Owed() []sim.Violation {
	if r.common != 0 && r.world.Now()-r.since >= Stretch {
		return nil
	}
	return []sim.Violation{{
		Property: Leadership,
		Detail:   "the correct processes have not trusted one correct process for " + Stretch.String(),
	}}
}
