package teach

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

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
		if err := t.checkGoal(n, scenes, r); err != nil && forbids(condition) {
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

// checkGoal returns an error unless the goal with an index holds for the events of the task. A goal
// "then PATTERN" counts only the events after those that the goals above it ask for.
func (t Task) checkGoal(n int, scenes []Scene, r *Run) error {
	switch pattern, ordered := strings.CutPrefix(t.Goals[n], then); {
	case !isPattern(t.Goals[n]):
		return r.check(t.Goals[n], scenes[t.From].To)
	case ordered && !t.reaches(t.Goals[:n+1], scenes, r):
		return fmt.Errorf("%q has not happened after the goals above it", pattern)
	case !ordered && !t.reaches(t.Goals[n:n+1], scenes, r):
		return fmt.Errorf("%q has not happened", pattern)
	}
	return nil
}

// then begins a goal whose event must follow those of the goals above it.
const then = "then "

// reaches says whether a run has shown the events of some goals, in the order that they demand.
func (t Task) reaches(goals []string, scenes []Scene, r *Run) bool {
	since, reached := scenes[t.From].To, 0
	only := scope{goals: strings.Join(t.Goals, " "), strange: t.strangeValues(scenes, r)}
	for _, goal := range goals {
		if !isPattern(goal) {
			continue
		}
		after := since
		pattern, ordered := strings.CutPrefix(goal, then)
		if ordered {
			after = max(since, reached)
		}
		event, _ := r.earliest(pattern, after, only)
		if event == 0 {
			return false
		}
		reached = max(reached, event)
	}
	return true
}

// strangeValues lists the values of a run that no goal can mean, whatever words they have. A goal can mean a
// single letter, and a value of the story or of its solution.
func (t Task) strangeValues(scenes []Scene, r *Run) []string {
	known := scenes[t.From].Run.payloads()
	for _, button := range slices.Concat(t.Needs, ButtonsFor(t.Solution)) {
		i, _ := r.parse(strings.ReplaceAll(" "+button+" ", " ? ", " p1 ")) // Some buttons are no orders.
		known = append(known, i.Payload)
	}
	return slices.DeleteFunc(r.payloads(), func(value string) bool {
		return len(value) == 1 && unicode.IsLetter(rune(value[0])) || slices.Contains(known, value)
	})
}

// payloads lists the values of all interventions.
func (r *Run) payloads() (all []string) {
	for _, i := range r.session.Schedule().Interventions {
		all = append(append(all, i.Payload), i.More...)
	}
	return all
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
		event, clause := r.earliest(pattern, since, scope{})
		return event, r.plainly("Spoiled: " + clause + ".")
	}
	return 0, "Spoiled by " + broken.Error() + "."
}

// again begins a new attempt at the task, in place of the last one.
func (d *Desk) again() error {
	if !d.story.atTask() {
		return errors.New("there is no task: go to the end of a story")
	}
	isOver := func(r *Run) bool { return r == d.attempt || r.author == bySolution }
	d.branches = slices.DeleteFunc(d.branches, isOver)
	d.turnTo(d.story.step)
	return nil
}
