package teach

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"paxon/teach/scene"
)

// goals says how far a run has come with each goal of the task. A prohibition is met once all else is.
func (t Task) goals(scenes []Scene, r *Run) (all []scene.Goal) {
	since, reached := scenes[t.From].To, true
	for n, condition := range t.Goals {
		goal := scene.Goal{Text: condition, State: "met"}
		if n < len(t.Aims) {
			goal.Text = t.Aims[n]
		}
		goal.Text = r.style.words.Say(goal.Text)
		if err := t.checkGoal(n, r, since); err != nil && forbids(condition) {
			goal.State = "spoiled"
			goal.Event, goal.Why = r.spoiler(condition, since, err)
		} else if err != nil {
			goal.State, reached = "open", false
		}
		all = append(all, goal)
	}
	for n, condition := range t.Goals {
		if !reached && forbids(condition) && all[n].State == "met" {
			all[n].State = "open"
		}
	}
	return all
}

// checkGoal returns an error unless the goal with an index holds for the events after since. A goal
// "then PATTERN" counts only the events after those that the goals above it ask for.
func (t Task) checkGoal(n int, r *Run, since int) error {
	pattern, ordered := strings.CutPrefix(t.Goals[n], then)
	if !ordered {
		return r.check(t.Goals[n], since)
	}
	if r.reachedAt(t.Goals[:n+1], since) == 0 {
		return fmt.Errorf("%q has not happened after the goals above it", pattern)
	}
	return nil
}

// then begins a goal whose event must follow those of the goals above it.
const then = "then "

// reachedAt is the first event after since by which the run has shown the events of some goals, in the order
// that they demand. It is 0 if one is missing.
func (r *Run) reachedAt(goals []string, since int) (reached int) {
	for _, goal := range goals {
		if !isPattern(goal) {
			continue
		}
		after := since
		pattern, ordered := strings.CutPrefix(goal, then)
		if ordered {
			after = max(since, reached)
		}
		event, _ := r.earliest(pattern, after)
		if event == 0 {
			return 0
		}
		reached = max(reached, event)
	}
	return reached
}

// isPattern says whether a condition asks for an event.
func isPattern(condition string) bool {
	verb, _, _ := strings.Cut(strings.TrimSpace(condition), " ")
	return !forbids(condition) && verb != "settled" && verb != "falls"
}

// forbids says whether a condition holds until an event spoils it.
func forbids(condition string) bool {
	verb, _, _ := strings.Cut(strings.TrimSpace(condition), " ")
	return verb == "never" || verb == "safe" || verb == "within"
}

// spoiler finds and tells the first event that has broken a prohibition.
func (r *Run) spoiler(condition string, since int, broken error) (event int, why string) {
	switch verb, pattern, _ := strings.Cut(strings.TrimSpace(condition), " "); verb {
	case "safe":
		p := r.session.Fallen()[0]
		short, _ := Promise(p.Property)
		return p.Event, fmt.Sprintf("“%s” has fallen: %s", short, r.sentence(p.Event))
	case "never":
		event, clause := r.earliest(pattern, since)
		return event, r.plainly("Spoiled: " + clause + ".")
	}
	return 0, "Spoiled by " + broken.Error() + "."
}

// again begins a new attempt at the task, in place of the last one.
func (d *Desk) again() error {
	if !d.story.atTask() {
		return errors.New("there is no task: go to the end of a story")
	}
	d.branches = slices.DeleteFunc(d.branches, func(r *Run) bool { return r == d.attempt || r.borrowed })
	d.turnTo(d.story.step)
	return nil
}
