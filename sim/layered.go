package sim

import (
	"math/rand/v2"
	"slices"
	"time"

	"paxon/process"
	"paxon/tob"
)

// Layered is a run of a composition under a further layer, such as a machine. It has the faults and
// the monitor of Run. The layer makes all broadcasts, truncates the history, and demands progress.
type Layered struct {
	World  *World
	Random *rand.Rand // The source of all choices. The layer may draw from it as well.
	Limits tob.Limits

	runner *runner
}

// NewLayered makes a run whose starts and faults are on the calendar. The trace may be nil.
func NewLayered(c Config, seed uint64, trace *Trace) *Layered {
	c.Broadcasts = 0
	r := newRunner(c, seed)
	r.faults.truncations = 0
	if r.edits != nil {
		r.edits.layered = true
	}
	limits := r.limits()
	limits.ClientIdle = r.leastIdle() + limits.ClientIdle/6 // An absence often outlasts a client.
	if c.Processes >= 5 {
		// All replicas repeat an expired entry, so five already have the queue that leastIdle describes.
		limits.ClientIdle = max(limits.ClientIdle, 2*uint64(c.Processes))
	}
	limits.ClientIdle = r.plan.fairIdle(c.Processes, limits)
	r.plan.trust.layered(&limits)
	r.prepare(r, limits, trace)
	r.schedule()
	return &Layered{r.world, r.random, limits, r}
}

// Await runs events until done holds, and reports whether it does. A time or a violation ends it.
func (l *Layered) Await(most time.Duration, done func() bool) (held bool) {
	end := l.World.now + most
	l.Guard(func() {
		l.runner.loop(func() bool {
			held = done()
			return held || l.World.now >= end
		})
	})
	return held
}

// Guard runs code of the layer that calls parts. A panic ends it, and violates NoPanic.
func (l *Layered) Guard(run func()) { l.runner.monitor.guard(run) }

// Heal ends all faults, as Run does after Config.Duration.
func (l *Layered) Heal() { l.Guard(l.runner.heal) }

// Healed reports whether Heal was called.
func (l *Layered) Healed() bool { return l.runner.healed }

// Gone reports whether a process may be down for good after Heal, although the variant recovers.
func (l *Layered) Gone(p process.ID) bool { return l.runner.gone[p] }

// Crash is one more crash before Heal, if the faults and the assumptions allow it.
func (l *Layered) Crash(p process.ID) {
	if r := l.runner; r.config.Faults.Crashes && !r.healed {
		r.faults.down = max(r.faults.down, 10*time.Millisecond)
		r.crash(p)
	}
}

// Fail notes a violation that the layer has found.
func (l *Layered) Fail(property, format string, args ...any) {
	l.runner.monitor.fail(property, format, args...)
}

// Result is what the run has shown so far.
func (l *Layered) Result() Result { return l.runner.result() }

// Present lists the processes that run, or are to run. With edits it lacks unused spares, and those that
// left.
func (l *Layered) Present() []process.ID { return l.runner.present() }

// TakesPart reports whether a process is a member or a learner of the latest configuration.
func (l *Layered) TakesPart(p process.ID) bool { return l.runner.edits.takesPart(p) }

// DemandEdits waits for the end of all edits, and reports whether they end within Config.Bound. Otherwise MC4
// is violated.
func (l *Layered) DemandEdits() (ended bool) {
	e := l.runner.edits
	return e == nil || l.Await(e.config.Bound, e.paid) || e.owed(l.runner.monitor.fail)
}

// CancelEdits drops the random edits of the run, so that a script can make its own.
func (l *Layered) CancelEdits() {
	if e := l.runner.edits; e != nil {
		e.budget = 0
	}
}

// Edit starts the newcomers of an edit, and calls it at a process. It reports whether it has. The seed must
// be Config.Edited, and the faults so far must allow the edit.
func (l *Layered) Edit(p process.ID, edit tob.Edit) (begun bool) {
	e := l.runner.edits
	if e == nil || !e.edit(p, edit) {
		return false
	}
	for _, q := range slices.Concat(edit.Add, edit.Learn) {
		e.join(q)
	}
	return true
}

// Protect keeps the edits of a run from taking a process down for good. It may still crash, and leave.
func (l *Layered) Protect(p process.ID) {
	if e := l.runner.edits; e != nil {
		e.protected = append(e.protected, p)
	}
}
