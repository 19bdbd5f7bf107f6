package stage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/conformance"
	"paxon/internal/logtail"
	"paxon/internal/tooling/layers"
	"paxon/sim"
)

// report collects failures, the first of each property and layer.
type report struct{ *conformance.Report }

// add notes the result of a run. A failed run is played again with a log, for the events that led to the
// failure.
func (r report) add(layer, replay string, play func(logging bool) *Stage) {
	s := play(false)
	if s == nil || !s.failed() {
		r.Add(nil)
		return
	}
	if s.property == Progress && layer == conformance.Script {
		layer = conformance.Progress
	}
	if r.Known(s.property, layer) {
		r.Add(nil)
		return
	}
	property, detail, stack := s.property, s.detail, s.stack
	if !s.logging {
		if again := play(true); again != nil {
			s = again
		}
	}
	if s.steps != nil && s.violated() && s.property == property {
		detail = s.detail // The steps are those of a shorter run.
	}
	logtail.Follow(r.Report, new(s.World.Host(1).Offer()))
	r.Add(&conformance.Failure{
		Property: property, Layer: layer, Replay: replay,
		Detail: detail + "; " + s.history() + calls(stack),
	})
}

// history tells how a run came to fail: by all its steps if it has any, or else by its last events.
func (s *Stage) history() string {
	if s.steps != nil {
		return "the steps from the start:\n\t" + strings.Join(s.steps, "\n\t")
	}
	const mostEvents = 30
	return "the events before:\n" + last(s.log.String(), mostEvents)
}

// calls is the end of a detail that has the stack of a panic. It is empty for an empty stack.
func calls(stack string) string {
	if stack == "" {
		return ""
	}
	return "\nthe calls:\n" + strings.TrimSuffix(stack, "\n")
}

// last is the last lines of a log, at most so many.
func last(log string, most int) string {
	lines := strings.Split(strings.TrimSuffix(log, "\n"), "\n")
	return "\t" + strings.Join(lines[max(0, len(lines)-most):], "\n\t")
}

// Seeds is the number of random runs, unless the assumptions have another. It is ten times what the hardest
// part of the galleries needs, of those parts that only random runs find.
const Seeds = 3000

// attemptSeeds is the number of runs of whole attempts, unless the assumptions have a number of seeds.
const attemptSeeds = 8000

// Check runs all layers of a suite. The error joins a *conformance.Failure for each property that does not
// hold in a layer.
func Check(subject Subject, a conformance.Assumptions) error {
	stories, branches := cmp.Or(a.Seeds, attemptSeeds), cmp.Or(a.Seeds, subject.Branches, branchSeeds)
	a.Seeds = cmp.Or(a.Seeds, Seeds)
	a = a.WithDefaults()
	if a.Processes < 3 {
		return fmt.Errorf("a suite with %d processes: expected at least 3, so that one may differ "+
			"from a majority", a.Processes)
	}
	r := report{layers.NewReport(a)}
	if r.Begin(conformance.Script) {
		r.scripts(subject, a)
	}
	if r.Begin(conformance.Exhaustive) {
		r.exhaustive(subject, a)
	}
	if r.Begin(conformance.Seeds) {
		r.seeds(conformance.Seeds, a.FirstSeed, a.Seeds, func(seed uint64, logging bool) *Stage {
			return random(subject, a, seed, logging)
		})
	}
	if r.Begin(conformance.Attempts) {
		draws := newLottery(a)
		r.seeds(conformance.Attempts, a.FirstSeed, stories, func(seed uint64, logging bool) *Stage {
			return wholeAttempts(subject, a, draws, seed, logging)
		})
	}
	if r.Begin(conformance.Branches) {
		r.branches(subject, a, branches)
	}
	if r.Begin(conformance.Persistence) && a.Storage == conformance.Stable && a.Recovers {
		r.persistence(subject, a)
	}
	if r.Begin(conformance.Hygiene) {
		r.hygiene(subject, a)
	}
	return r.Err()
}

// seeds plays the runs of a random layer.
func (r report) seeds(layer string, first uint64, runs int, play func(seed uint64, logging bool) *Stage) {
	for n := 0; n < runs && !r.Over(); n++ {
		seed := first + uint64(n)
		r.add(layer, fmt.Sprintf("seed %d", seed), func(logging bool) *Stage { return play(seed, logging) })
	}
}

func (r report) exhaustive(subject Subject, a conformance.Assumptions) {
	for i, of := range plans() {
		path, schedules, failed := search(subject, a, of)
		r.Tried(schedules - 1)
		r.add(conformance.Exhaustive, fmt.Sprintf("plan %d, schedule %v", i+1, path),
			func(logging bool) *Stage {
				if !failed {
					return nil
				}
				return schedule(subject, a, of, path, logging).Stage
			})
		if r.Over() {
			return
		}
	}
	r.explore(subject.Models(a))
}

func (r report) scripts(subject Subject, a conformance.Assumptions) {
	for _, script := range slices.Concat(scripts(), subject.Scripts, rewrites(a), repeats(a)) {
		if r.Over() {
			return
		}
		r.add(conformance.Script, script.Name, func(logging bool) *Stage {
			s := newStage(subject, a, prompt{}, 0, logging)
			s.protect(func() {
				script.Play(s)
				s.heal()
			})
			return s
		})
	}
}

func (r report) persistence(subject Subject, a conformance.Assumptions) {
	for when := range moments {
		if when.repeats() && !a.Duplicates {
			continue
		}
		for _, up := range []bool{true, false} {
			for n, reached := 1, true; reached && !r.Over(); n++ {
				r.add(conformance.Persistence, persistencePoint(n, when, up), func(logging bool) *Stage {
					s := persistence(subject, a, n, when, up, logging)
					reached = s != nil
					return s
				})
			}
		}
	}
}

// hygiene runs seeds twice, which must give the same events, and delivers every message twice.
func (r report) hygiene(subject Subject, a conformance.Assumptions) {
	for seed := range uint64(3) {
		r.add(conformance.Hygiene, fmt.Sprintf("seed %d", seed), func(bool) *Stage {
			s, other := random(subject, a, seed, true), random(subject, a, seed, true)
			if slices.Equal(s.unlogged(), other.unlogged()) {
				return nil
			}
			s.property, s.detail = Deterministic, "two runs of one seed differ in their events"
			return s
		})
	}
	if !a.Duplicates {
		return
	}
	r.add(conformance.Hygiene, "everything arrives twice", func(logging bool) *Stage {
		s := newStage(subject, a, prompt{}, 0, logging)
		s.protect(func() {
			s.Doubled(func() {
				alone(s)
				s.heal()
			})
		})
		if s.failed() {
			s.property, s.detail = Duplicates, s.property+": "+s.detail
		}
		return s
	})
}

// protect turns a panic of the part under test into a failure.
func (s *Stage) protect(run func()) {
	if v, _ := sim.Guard(run); v != nil && !s.violated() {
		s.property, s.detail, s.stack = v.Property, v.Detail, v.Stack
	}
}
