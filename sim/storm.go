package sim

import (
	"cmp"
	"math/rand/v2"
	"time"

	"paxon/process"
	"paxon/seasons"
)

// Storm runs a World of other actors than compositions, such as a single part. It draws the faults that Run
// draws from a seed.
type Storm struct {
	// World must have its Build set before Run.
	World *World
	// Random is the source of all choices. The caller may draw from it as well.
	Random *rand.Rand

	runner *runner
}

// NewStorm makes a storm with the processes and faults of a configuration. Only the assumptions of its
// variant matter. Its broadcasts, disks, edits, aim and bounds are not used. All links but PlainLinks are
// OrderedLinks. The trace may be nil.
func NewStorm(c Config, seed uint64, trace *Trace) *Storm {
	c.Broadcasts = 0
	r := plainRunner(c, seed)
	r.random = rng(seed, 1)
	r.faults = c.Faults.draw(r.random)
	r.faults.truncations = 0
	r.world = NewWorld(c.Processes, r)
	r.world.Strict = true
	r.world.standstill.bounded = true
	r.world.Trace, r.world.Seed = trace, seed
	r.world.Volatile = !r.plan.stable
	if cmp.Or(c.Links.of(seed), PlainLinks) != PlainLinks {
		r.world.switches = switches()
	}
	return &Storm{World: r.world, Random: r.random, runner: r}
}

// Run starts all processes at about the same time, runs events for Config.Duration, and then heals the
// faults. It panics if an actor keeps the time from passing, as by an endless row of timers of zero.
func (s *Storm) Run() {
	r := s.runner
	r.upsets.scheduleUpsets()
	for _, p := range r.world.all {
		r.world.At(r.within(min(10*time.Millisecond, r.config.Duration)), func() { r.world.Start(p) })
	}
	r.scheduleFirstPhase()
	r.drawGone()
	s.World.Until(r.config.Duration)
	r.heal()
}

// FailOver gives the storm settings of failover and Upsets, if Config.FailsOver says so for its seed. It must
// come before Run. The actors learn their settings from Host.Options, and may be Yielders.
func (s *Storm) FailOver() { s.runner.drawFailover(s.World.Seed) }

// ShareDisks gives the world Config.Disks shared disks, and draws their faults. It must come before Run.
func (s *Storm) ShareDisks() { s.runner.shareDisks() }

// Options draws the small limits and short times that Run gives a composition.
func (s *Storm) Options() seasons.Options { return options(s.runner.limits()) }

// MayCrash says whether the assumptions still hold if p crashes.
func (s *Storm) MayCrash(p process.ID) bool { return s.runner.mayCrash(p) }

// Until runs events up to a time since the world began.
func (w *World) Until(end time.Duration) {
	reached := false
	w.At(end-w.now, func() { reached = true })
	for !reached && w.Step() {
	}
}
