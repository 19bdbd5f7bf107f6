package omegatest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"paxon/conformance"
	"paxon/explore"
	"paxon/internal/logtail"
	"paxon/internal/tooling/layers"
	"paxon/internal/tooling/suite"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// Factory makes the failure detector of one incarnation of a process. It is called again after every
// crash. The host has the process's Net, Clock, Rand, Suspects, Incarnation, Store and Log, and the default
// Options.
type Factory func(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part

// The names of the properties.
const (
	Leadership    = sim.EventualLeadership
	Progress      = "Progress indication"
	Output        = "Output"
	Epoch         = "Epoch"
	NonTriviality = "Non-triviality"
	Healthy       = "Silent while unhealthy"
	NoPanic       = explore.NoPanic
	Silent        = "Hygiene: silent"
	Deterministic = suite.Deterministic
)

// Bound is the virtual time that stands for "after some time", and Stretch the one for "for ever".
const (
	Bound   = 5 * time.Second
	Stretch = 500 * time.Millisecond
)

// Run fails the test for each property that does not hold.
func Run(t *testing.T, f Factory, a conformance.Assumptions) {
	t.Helper()
	check(f, a, layers.NewReport).Tell(t)
}

// Check joins a *conformance.Failure for each property that does not hold, at most one for each
// property and layer. It is nil if all hold.
func Check(f Factory, a conformance.Assumptions) error { return check(f, a, layers.NewReport).Err() }

// Failures are those that Check joins, for suites that build on this one. Such a suite may have layers of its
// own, so an unknown layer is no failure here. Assumptions.Tried tells it whether anything has run.
func Failures(f Factory, a conformance.Assumptions) []*conformance.Failure {
	return check(f, a, conformance.NewReport).Failures()
}

// logged returns a factory whose failed runs show their last lines of Host.Log in a report.
func logged(report *conformance.Report, f Factory) Factory {
	return func(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
		logtail.Follow(report, &h)
		return f(h, net, hooks)
	}
}

func check(
	factory Factory, a conformance.Assumptions, newReport func(conformance.Assumptions) *conformance.Report,
) *conformance.Report {
	a = a.WithDefaults()
	a.Needed = 0 // It is only for registers.
	report := newReport(a)
	f := logged(report, factory)
	if report.Begin(conformance.Script) {
		for _, s := range scripts(a) {
			run := func() *conformance.Failure { return s.run(f, a) }
			report.Add(suite.Guard(conformance.Script, s.name, run))
		}
	}
	if report.Begin(conformance.Exhaustive) {
		exhaustive(f, a, report)
	}
	report.Storm(Deterministic, func(seed uint64, trace *sim.Trace) *conformance.Failure {
		return suite.Guard(conformance.Seeds, fmt.Sprintf("seed %d", seed), func() *conformance.Failure {
			return storm(f, a, seed, trace)
		})
	})
	again := func(a conformance.Assumptions) error { return Check(factory, a) }
	layers.ReplayHygiene(report, a, again, conformance.Seeds)
	return report
}

// storm is one run of the layer seeds.
func storm(f Factory, a conformance.Assumptions, seed uint64, trace *sim.Trace) *conformance.Failure {
	s := sim.NewStorm(a.Simulate(), seed, trace)
	c := watch(f, s.World, a.Enough)
	s.FailOver()
	c.waiting = true
	s.Run()
	c.waiting = false
	if a.Unstable && a.Recovers {
		c.unsettle(s, a)
	}
	c.healed()
	c.settle()
	if c.Fault != nil && c.Fault.Property == Leadership && len(c.incorrect) > 0 {
		c.Fault.Detail += "; some restart for ever, as the paper's model allows (Assumptions.Unstable)"
	}
	return c.Failure(conformance.Seeds, fmt.Sprintf("seed %d", seed))
}

// unsettle makes processes crash and recover for ever: as many as the assumptions allow, so that the
// correct ones are still enough. These are the processes with the smallest IDs, which are the most
// likely to lead. With a quorum rule, they are drawn at random, because it matters which processes are
// left.
func (c *cluster) unsettle(s *sim.Storm, a conformance.Assumptions) {
	within := func(most time.Duration) time.Duration {
		return time.Duration(s.Random.Int64N(int64(most)))
	}
	var crash, start func(p process.ID)
	crash = func(p process.ID) {
		c.world.Crash(p)
		c.world.At(within(60*time.Millisecond), func() { start(p) })
	}
	start = func(p process.ID) {
		c.world.Start(p)
		c.world.At(within(100*time.Millisecond), func() { crash(p) })
	}
	order := slices.Clone(c.world.All())
	if a.Enough != nil {
		s.Random.Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
	}
	for _, p := range order {
		if c.correct(p) && a.Suffice(c.correctBut(p)) && s.MayCrash(p) {
			c.incorrect[p] = true
			crash(p)
		}
	}
}
