package machinetest

import (
	"math/rand/v2"
	"slices"

	"paxon/sim"
	"paxon/sim/shrink"
)

// Shrinking starts from several plans that fail, until one has few steps.
const (
	mostStarts = 4
	mostPlays  = 400 // From each start.
	fewSteps   = 6
)

// explain shrinks a run that has failed, and names its mistake.
func (s *subject) explain(p plan, o outcome) *Failure {
	cause := s.diagnose(o, trials)
	f := &Failure{Seed: p.seed, Mistake: cause.mistake, Detail: cause.detail}
	for _, p := range []plan{s.shrink(p, o, cause.mistake), p} {
		for range mostRepeats {
			var events []sim.TraceEvent
			again := s.play(p, sim.TraceTo(func(e sim.TraceEvent) { events = append(events, e) }))
			if again.finding == nil {
				continue
			}
			if c := s.diagnose(again, trials); c.mistake == cause.mistake {
				f.Detail, f.trace, f.Story = c.detail, events, story(events)
				return f
			}
			break
		}
	}
	return f
}

// shrink returns a plan with few steps that has the same kind of finding.
func (s *subject) shrink(p plan, first outcome, cause Mistake) plan {
	kind := first.finding.mistake
	if kind.isDifference() { // No command may cause one, not even a command that the program would not draw.
		p.pinned = first.thrown
	}
	fails := func(steps []step) ([]step, bool) {
		candidate := p
		candidate.steps = steps
		o := s.play(candidate, nil)
		if cause == MapOrder { // One run may have the same order everywhere.
			again := func(r *reference) *finding { return r.applyAgain(trials / 4) }
			return steps, s.experiment(o.commands, again) != nil
		}
		return steps, o.finding != nil && o.finding.mistake == kind &&
			(kind != Differs || cause == Differs || s.diagnose(o, 1).mistake == cause)
	}
	shortest, successes := p, 0
	for _, steps := range append(calmer(p), p.steps) {
		task := shrink.Task[step]{Schedule: steps, Play: fails, Simpler: simpler, Budget: mostPlays}
		fewer, _, err := task.Minimal()
		if err != nil {
			continue
		}
		if len(fewer) < len(shortest.steps) {
			shortest.steps = fewer
		}
		if successes++; successes == mostStarts || len(shortest.steps) <= fewSteps {
			break
		}
	}
	return shortest
}

// calmer lists the steps of a plan without the faults of the simulator, and then with other images, restarts
// and exiles. A run shrinks badly if it needs the simulator's faults or a lucky timing, because both change
// with each step that is removed.
func calmer(p plan) [][]step {
	const tries = 40
	p.steps = slices.DeleteFunc(slices.Clone(p.steps), func(s step) bool { return s.act >= withImages })
	all, random := [][]step{p.steps}, rand.New(rand.NewPCG(p.seed, 17))
	for range tries {
		other := p
		other.steps = slices.Clone(p.steps)
		for _, a := range []act{actImage, actRestart, actExile} {
			other.steps = slices.DeleteFunc(other.steps, func(s step) bool { return s.act == a })
			other.add(random, a, 1+random.IntN(3))
		}
		all = append(all, other.steps)
	}
	return all
}

// simpler replaces a command in a session by a plain one.
func simpler(s step) []step {
	if s.act != actRetry {
		return nil
	}
	s.act = actCommand
	return []step{s}
}
