package stories

import (
	"cmp"
	"slices"
	"strings"

	"paxon/teach"
)

const taskHeading = "Now you"

// parse reads a story.md. Start is the fragment of its schedule, or empty.
func parse(source, start string) (s teach.Story, _ error) {
	all, err := sections(source)
	if err != nil {
		return s, err
	}
	if err := checkOutline(all); err != nil {
		return s, err
	}
	s = teach.Story{Title: all[0].heading, Summary: all[0].text(), Start: start}
	steps := all[1 : len(all)-1]
	for _, section := range steps {
		step, err := section.step()
		if err != nil {
			return s, err
		}
		s.Steps = append(s.Steps, step)
	}
	if first := s.Steps[0].Orders; start == "" && (len(first) == 0 || !strings.HasPrefix(first[0], "open ")) {
		return s, atLine(steps[0].line, "the first step has no run: expected a line such as "+
			"\"do: open paxos consensus\" first, or a schedule.json in the same folder")
	}
	s.Task, err = all[len(all)-1].task(steps)
	s.Minutes = minutes(s)
	return s, err
}

// minutes counts 20 seconds for a step, 40 more for a question, and two minutes for a task with goals.
func minutes(s teach.Story) int {
	seconds := 120 * min(1, len(s.Task.Goals))
	for _, step := range s.Steps {
		seconds += 20 + 40*min(1, len(step.Answers))
	}
	return (seconds + 59) / 60
}

// checkOutline demands a title, some steps and a task.
func checkOutline(all []section) error {
	if entries := all[0].entries; len(entries) > 0 {
		return atLine(entries[0].line, "the key %.20q is in no step: expected a heading with ## above it",
			entries[0].key)
	}
	for n, s := range all[1:] {
		switch task := strings.EqualFold(s.heading, taskHeading); {
		case s.text() == "":
			return atLine(s.line, "%.40q has no text: expected a sentence below the heading", s.heading)
		case task && (n == 0 || n+2 < len(all)):
			return atLine(s.line, "the task comes too early: expected it last, after at least one step")
		case task:
			return nil
		}
	}
	return atLine(all[len(all)-1].line, "the story ends without a task: expected ## %s after this section",
		taskHeading)
}

func (s *section) step() (step teach.Step, err error) {
	var notes []string
	for _, e := range s.entries {
		switch e.key {
		case "do", "until", "expect":
			step.Orders = append(step.Orders, e.order())
		case "mark":
			step.Marks = append(step.Marks, e.value)
		case "notes":
			notes = append(notes, e.value)
		case "right", "wrong":
			text, why, _ := strings.Cut(e.value, "|")
			if text == "" {
				err = atLine(e.line, "the answer is empty: expected ANSWER | WHY")
			}
			step.Answers = append(step.Answers, teach.Answer{
				Text: strings.TrimSpace(text), Right: e.key == "right", Why: strings.TrimSpace(why),
			})
		case "beside":
			step.Beside, err = e.flag()
		default:
			err = atLine(e.line, "the key %.20q in a step: expected one of %s", e.key, stepKeys)
		}
		if err != nil {
			return step, err
		}
	}
	right := func(a teach.Answer) bool { return a.Right }
	if len(step.Answers) > 0 && !slices.ContainsFunc(step.Answers, right) {
		return step, atLine(s.line, "all answers of %.40q are wrong: expected a line with right:", s.heading)
	}
	step.Heading, step.Text, step.Notes = s.heading, s.text(), strings.Join(notes, " ")
	return step, nil
}

func (s *section) task(steps []section) (task teach.Task, err error) {
	task.Text = s.text()
	for _, e := range s.entries {
		switch e.key {
		case "do", "until", "expect":
			task.Solution = append(task.Solution, e.order())
		case "goal":
			goal, words, _ := strings.Cut(e.value, "|")
			goal = condition(strings.TrimSpace(goal))
			err = e.checkOrder(goal, task.Goals)
			task.Goals = append(task.Goals, goal)
			task.Aims = append(task.Aims, cmp.Or(strings.TrimSpace(words), aim(goal)))
		case "hint":
			task.Hints = append(task.Hints, e.value)
		case "how":
			task.How = strings.TrimSpace(task.How + " " + e.value)
		case "keep":
			task.Keep, err = e.flag()
		case "from":
			task.From, err = e.among(steps)
		default:
			err = atLine(e.line, "the key %.20q in the task: expected one of %s", e.key, taskKeys)
		}
		if err != nil {
			return task, err
		}
	}
	task.Needs = teach.ButtonsFor(task.Solution)
	if len(task.Goals) > 0 && len(task.Solution) == 0 {
		err = atLine(s.line, "the task has goals and no solution: expected lines with do: that reach them")
	}
	return task, err
}

// checkOrder demands that a goal with "then" asks for an event, and that one of the goals above it does.
func (e entry) checkOrder(goal string, above []string) error {
	word, rest := firstWord(goal)
	switch {
	case word != "then":
		return nil
	case rest == "" || !teach.IsPattern(strings.ToLower(rest)):
		return atLine(e.line, "%.40q: expected a pattern after then, as in then p1 decides X", goal)
	case !slices.ContainsFunc(above, teach.IsPattern):
		return atLine(e.line, "%.40q follows no event: expected a goal with a pattern above it", goal)
	}
	return nil
}

// order is the entry as package teach takes it, with the verb in lower case.
func (e entry) order() string {
	verb, rest := e.key, e.value
	if verb == "do" {
		verb, rest = firstWord(rest)
	}
	if verb == "expect" {
		rest = condition(rest)
	}
	return strings.TrimSpace(verb + " " + rest)
}

// condition puts a keyword into lower case. A pattern keeps its case, because x and X are different values.
func condition(text string) string {
	word, rest := firstWord(text)
	if word != "then" && teach.IsPattern(word) {
		return text
	}
	return strings.TrimSpace(word + " " + rest)
}

// aim puts a goal into words, for a story that gives none.
func aim(goal string) string {
	switch word, rest := firstWord(goal); word {
	case "safe":
		return "no property falls"
	case "settled":
		return "the faults heal, and all that is owed happens"
	case "falls":
		return "the property " + rest + " falls"
	case "never":
		return "this never happens: " + rest
	case "within":
		return "at most " + rest
	}
	return goal
}

func firstWord(text string) (lower, rest string) {
	word, rest, _ := strings.Cut(text, " ")
	return strings.ToLower(word), strings.TrimSpace(rest)
}

func (e entry) flag() (bool, error) {
	switch strings.ToLower(e.value) {
	case "yes", "true":
		return true, nil
	case "no", "false":
		return false, nil
	}
	return false, atLine(e.line, "%s: %.20q: expected yes or no", e.key, e.value)
}

// among finds the step that the entry names.
func (e entry) among(steps []section) (int, error) {
	named := func(s section) bool { return strings.EqualFold(s.heading, e.value) }
	switch n := slices.IndexFunc(steps, named); {
	case n < 0:
		return 0, atLine(e.line, "from: %.40q: expected the heading of a step, such as %.40q",
			e.value, steps[0].heading)
	case slices.ContainsFunc(steps[n+1:], named):
		return 0, atLine(e.line, "several steps are headed %.40q: expected one; rename the others", e.value)
	default:
		return n, nil
	}
}
