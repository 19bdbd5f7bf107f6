package sim

import (
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

// Failing says which runs have failover (omega.Config.Failover) and Upsets. In all others each process finds
// a crashed leader by its time-out.
type Failing string

// The choices. The empty one is OddSeeds.
const (
	OddSeeds Failing = "odd"
	AllSeeds Failing = "all"
	NoSeeds  Failing = "none"
)

// FailsOver reports whether the run of a seed has failover. A Byzantine variant has none.
func (c Config) FailsOver(seed uint64) bool {
	return (c.Failover == AllSeeds || c.Failover != NoSeeds && seed%2 == 1) && planFor(c.Variant).failsOver
}

// Upsets says which further kinds of fault a run with failover may have. Each run draws some of them.
type Upsets struct {
	Hints  bool // Processes get hints: true ones after a crash, and false ones, also after the faults heal.
	Stops  bool // Processes resign, stop when they are relieved, and start again if the variant recovers.
	Pauses bool // Processes run nothing for a while: once, again and again, or all together.
}

// upsets are those of Config.Upsets, or else those that Config.Faults implies.
func (c Config) upsets() Upsets {
	if c.Upsets != nil {
		return *c.Upsets
	}
	return Upsets{Hints: c.Faults.Partitions, Stops: c.Faults.Crashes, Pauses: c.Faults.Delay}
}

// Yielder is an Actor that takes hints and resigns, as *seasons.Process does. Other actors get no hints, and
// stop without a word.
type Yielder interface {
	Hint(p process.ID)
	Resign()
	Relieved() bool
}

// settings are the names of the values of omega.Config.Failover in a schedule.
func settings() map[string]omega.Failover {
	return map[string]omega.Failover{
		byTimeout: omega.ByTimeout, byHints: omega.ByHints, byDoubt: omega.ByDoubt,
	}
}

const (
	byTimeout = "timeout"
	byHints   = "hints"
	byDoubt   = "doubt"
)

// tick is omega.Config.Tick in runs with failover.
const tick = time.Millisecond

// Options returns o with the setting of failover that the run has given the present incarnation. It also
// applies OrderlyStart. With Ordered, tob.Pace replaces a Lag of one window, as on real machines.
func (h *Host) Options(o seasons.Options) seasons.Options {
	o.Omega.OrderlyStart = h.world.has(OrderlyStart)
	if h.world.has(Ordered) && o.Omega.Lag == o.Limits.Window {
		o.Omega.Lag = 0
	}
	if h.setting != "" {
		o.Omega.Failover, o.Omega.Tick = settings()[h.setting], tick
	}
	return o
}

// set gives a process, or all if p is 0, a setting of failover from the next start on.
func (w *World) set(p process.ID, setting string) {
	w.failsOver = true
	for _, h := range w.hosts {
		if p == 0 || p == h.id {
			h.setting = setting
		}
	}
}

// Hint tells a process that another one may have crashed. It does nothing if p is down.
func (w *World) Hint(p, about process.ID) {
	if y, takes := w.Host(p).actor.(Yielder); takes {
		w.Call(p, func() {
			w.Trace.Event(w.now, TraceEvent{Event: "hint", Process: p, To: about})
			y.Hint(about)
		})
	}
}

// stopping is the state of a process that is told to stop, as by SIGTERM.
type stopping struct {
	resigned Yielder       // Nil until it has resigned.
	down     time.Duration // As Intervention.For.
	end      func()
}

// relief is how long a process waits for its relief. A node waits for one time-out.
const relief = 30 * time.Millisecond

// stop makes a process resign, if the assumptions allow its crash. The process crashes when it is relieved,
// or has waited long enough. It starts again after down, unless that is 0. The result says whether it stops.
func (r *runner) stop(p process.ID, down time.Duration) bool {
	h := r.world.Host(p)
	if !h.up || h.stopping != nil || !r.mayCrash(p) {
		return false
	}
	r.record.note(Intervention{Act: ActStop, Process: p, For: down})
	s := &stopping{down: down}
	s.end = func() {
		if h.stopping != s {
			return
		}
		if r.fell(p); down > 0 && r.plan.recovers {
			r.recover(p, down)
		}
	}
	h.stopping, r.crashed[p] = s, true
	h.endAfter(relief)
	if y, resigns := h.actor.(Yielder); resigns {
		r.world.Call(p, func() {
			r.world.Trace.Event(r.world.now, TraceEvent{Event: "resign", Process: p})
			s.resigned = y
			y.Resign()
		})
	}
	return true
}

func (h *Host) endAfter(delay time.Duration) {
	h.world.At(delay, h.stopping.end)
	h.world.events.agenda.plan(Intervention{Act: ActCrash, Process: h.id, For: h.stopping.down}, 0)
}

// perhapsEnd ends a process that has resigned and is relieved. It follows each turn.
func (h *Host) perhapsEnd() {
	if s := h.stopping; s != nil && s.resigned != nil && s.resigned.Relieved() {
		s.resigned = nil
		h.endAfter(0)
	}
}

// endUpsets ends all stops and pauses, because the faults heal.
func (r *runner) endUpsets() {
	for _, h := range r.world.hosts {
		if h.stopping != nil {
			r.fell(h.id)
		}
		h.resume()
	}
}
