package caspaxostest

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"paxon/caspaxos"
	"paxon/conformance"
	"paxon/internal/logtail"
	"paxon/internal/tooling/layers"
	"paxon/internal/tooling/scope"
	"paxon/seasons"
	"paxon/sim"
)

// Seeds is how many random runs the suite does by default.
const Seeds = 5000

// Run fails the test for each property that does not hold.
func Run(t *testing.T, f Factory, a conformance.Assumptions) {
	t.Helper()
	suite(f, a).Tell(t)
}

// Check joins a *conformance.Failure for each property that does not hold, at most one for each property and
// layer. It returns nil if all hold.
func Check(f Factory, a conformance.Assumptions) error { return suite(f, a).Err() }

// logged returns a factory whose failed runs show their last lines of Host.Log in a report.
func logged(report *conformance.Report, f Factory) Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) Part {
		logtail.Follow(report, &h)
		return f(h, o, s)
	}
}

func suite(f Factory, a conformance.Assumptions) *conformance.Report {
	a.Seeds = cmp.Or(a.Seeds, Seeds)
	report := layers.NewReport(a)
	f = logged(report, f)
	if report.Begin(conformance.Script) {
		for _, script := range scripts() {
			if report.Over() {
				break
			}
			addRun(report, script.run(f))
		}
	}
	if report.Begin(conformance.Exhaustive) {
		exhaustive(f, a, report)
	}
	if report.Begin(conformance.Seeds) {
		for n := uint64(0); n < uint64(a.Seeds) && !report.Over(); n++ {
			if failures := Hunt(f, a, a.FirstSeed+n, nil).Failures; len(failures) > 0 {
				addRun(report, failures)
			} else {
				report.Add(nil)
			}
		}
	}
	if report.Begin(conformance.Hygiene) {
		report.Add(conformance.Twice(Deterministic, 1, func(seed uint64, trace *sim.Trace) {
			Hunt(f, a, seed, trace)
		}))
	}
	return report
}

// addRun counts one run in a report, however many failures it has.
func addRun(report *conformance.Report, failures []*conformance.Failure) {
	report.Tried(1)
	for _, failure := range failures {
		report.Tried(-1) // Add counts the run again.
		report.Add(failure)
	}
}

// Outcome is what one random run showed.
type Outcome struct {
	Failures []*conformance.Failure
	Events   uint64 // How many events happened.
	Received uint64 // How many messages processes received.
	Time     time.Duration
	Marks    sim.Marks // Zero without coverage.
	Checked  string    // As in sim.Result.
}

// Hunt does one random run; the seed determines it. The trace may be nil.
func Hunt(f Factory, a conformance.Assumptions, seed uint64, trace *sim.Trace) Outcome {
	return hunt(newRandomRun(f, a, seed, trace), seed)
}

// Cover is Hunt, and also counts marks.
func Cover(f Factory, a conformance.Assumptions, seed uint64, trace *sim.Trace) Outcome {
	s := newRandomRun(f, a, seed, trace)
	s.World.Marks = &sim.Marks{}
	o := hunt(s, seed)
	o.Marks = *s.World.Marks
	return o
}

func hunt(s randomRun, seed uint64) Outcome {
	s.protect(s.run)
	o := Outcome{
		Failures: s.failures, Events: s.World.Steps(), Received: s.World.Received(), Time: s.World.Now(),
		Checked: scope.List(s.checked),
	}
	for _, f := range o.Failures {
		f.Layer, f.Replay = conformance.Seeds, fmt.Sprintf("seed %d", seed)
		if slices.Contains([]string{Progress, Membership, Collection, Wholeness}, f.Property) {
			f.Layer = conformance.Progress
		}
		s.World.Trace.Event(s.World.Now(), sim.TraceEvent{
			Event: "violation", Text: f.Property + ": " + f.Detail,
		})
	}
	return o
}

// protect makes a panic a failure.
func (s *stage) protect(run func()) {
	defer func() {
		if r := recover(); r != nil {
			s.fail(NoPanic, "%v", r)
		}
	}()
	run()
}
