package lockstep

import (
	"errors"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// Setting is what a run needs beside its schedule.
type Setting struct {
	Seed     uint64 // The seeds of the processes follow from it.
	Restarts bool   // Without it, a minority may crash, and stays down.
}

// Subject runs programs. Each session asks the function that newAsk returns for its rig.
func (s Setting) Subject(newAsk func(r *Rig) Ask) sim.Subject {
	v := seasons.CrashStop() // Only its assumptions matter.
	if s.Restarts {
		v = seasons.Paxos()
	}
	v.Name = "your-program"
	return sim.Subject{Variant: v, Rig: func(w *sim.World) sim.Rig {
		r := &Rig{world: w, seed: s.Seed}
		r.Ledger = NewLedger(len(w.All()), func(p process.ID) bool { return w.Host(p).Up() })
		r.ask, w.Build = newAsk(r), r.build
		return r
	}}
}

// Tape is the answers in one run. With the run's schedule, it takes the place of the program.
type Tape struct {
	Setting
	Steps  []Step
	Events int // Of the session.
}

// Subject repeats the answers. The function hears of the rig of each session, and may be nil.
func (t Tape) Subject(opened func(r *Rig)) sim.Subject {
	matters := mattering(t.Steps)
	u := t.Setting.Subject(func(r *Rig) Ask {
		if r.matters = matters; opened != nil {
			opened(r)
		}
		return func(p process.ID, e Event) (Answer, error) {
			switch n := len(r.Steps); {
			case n >= len(t.Steps) || t.Steps[n].Process != p:
			case t.Steps[n].Failure != "":
				return Answer{}, errors.New(t.Steps[n].Failure)
			case t.Steps[n].Answer.Step == e.Step && t.Steps[n].Answer.check(len(r.world.All())) == nil:
				return t.Steps[n].Answer, nil
			}
			return Answer{}, errors.New("has no recorded answer here: open the verdict again")
		}
	})
	u.Recorded = max(1, t.Events)
	return u
}
