package teach

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"paxon/internal/tooling/scene"
	"paxon/sim"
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
	case !IsPattern(t.Goals[n]):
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
	strange := t.strangeIn(scenes, r)
	for _, goal := range goals {
		if !IsPattern(goal) {
			continue
		}
		after := since
		pattern, ordered := strings.CutPrefix(goal, then)
		if ordered {
			after = max(since, reached)
		}
		event, _ := r.earliest(pattern, after, strange)
		if event == 0 {
			return false
		}
		reached = max(reached, event)
	}
	return true
}

// choices are what the interventions of a run have brought into it.
type choices struct {
	values    []string
	instances []string // Those above the first, such as L2. At the level all, no intervention chooses one.
}

func choicesIn(interventions []sim.Intervention) (c choices) {
	for _, i := range interventions {
		c.values = append(append(c.values, i.Payload), i.More...)
		if i.Instance > 1 {
			c.instances = append(c.instances, fmt.Sprintf("L%d", i.Instance))
		}
	}
	return c
}

// strangeIn lists the choices in a run that no goal can mean. A goal can mean a single letter, and whatever
// the story, its solution or one of the goals has.
func (t Task) strangeIn(scenes []Scene, r *Run) choices {
	authored := scenes[t.From].Run.session.Schedule().Interventions
	for _, order := range slices.Concat(t.Needs, t.Solution) { // The page for students has only Needs.
		i, _ := r.parse(strings.ReplaceAll(" "+order+" ", " ? ", " p1 ")) // Some are no interventions.
		authored = append(authored, i)
	}
	known, c := choicesIn(authored), choicesIn(r.session.Schedule().Interventions)
	c.values = slices.DeleteFunc(c.values, func(value string) bool {
		isLetter := len(value) == 1 && unicode.IsLetter(rune(value[0]))
		return isLetter || slices.Contains(known.values, value) || t.names(value)
	})
	c.instances = slices.DeleteFunc(c.instances, func(instance string) bool {
		return slices.Contains(known.instances, instance) || matches(instance, strings.Join(t.Goals, " "))
	})
	return c
}

// names says whether a goal has a word after a verb that takes a value, as in "p1 decides apple". An instance
// and "no-op" may stand there too, but are the page's own words.
func (t Task) names(value string) bool {
	verbs := []string{"proposes", "writes", "broadcasts", "decides", "delivers", "answers"}
	number, hasL := strings.CutPrefix(value, "L")
	isOwn := value == "no-op" || hasL && read(new(int), number) == nil
	return !isOwn && slices.ContainsFunc(t.Goals, func(goal string) bool {
		words := strings.Fields(goal)
		verb := slices.IndexFunc(words, func(word string) bool { return slices.Contains(verbs, word) })
		return verb >= 0 && slices.Contains(words[verb+1:], value)
	})
}

// IsPattern says whether a condition asks for an event, with "then" or without.
func IsPattern(condition string) bool {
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
		event, clause := r.earliest(pattern, since, choices{})
		return event, r.plainly("Spoiled: " + clause + ".")
	}
	return 0, "Spoiled by " + broken.Error() + "."
}

// again begins a new attempt at the task, in place of the last one.
func (d *Desk) again() {
	isOver := func(r *Run) bool { return r == d.attempt || r.author == bySolution }
	d.branches = slices.DeleteFunc(d.branches, isOver)
	d.turnTo(d.story.step)
}
