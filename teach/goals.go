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
		if err := r.check(condition, since); err != nil && forbids(condition) {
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
		for event = since + 1; event <= r.At(); event++ {
			for _, clause := range r.Clauses(event) {
				if matches(pattern, clause) {
					return event, r.plainly("Spoiled: " + clause + ".")
				}
			}
		}
	}
	return 0, "Spoiled by " + broken.Error() + "."
}

// again begins a new attempt at the task, in place of the last one.
func (d *Desk) again() error {
	if !d.story.atTask() {
		return errors.New("there is no task: go to the end of a story")
	}
	d.branches = slices.DeleteFunc(d.branches, func(r *Run) bool {
		return r == d.attempt || r.name == solutionBranch
	})
	d.turnTo(d.story.step)
	return nil
}
