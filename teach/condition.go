package teach

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/caption"
	"paxon/sim"
	"paxon/sim/tell"
)

// matches says whether a text has the words of a pattern in their order. The word after "from" or "to" must
// follow at once. The word 2 also matches the round 2.p1.1.
func matches(pattern, text string) bool {
	wanted := tokens(pattern)
	if len(wanted) == 0 {
		return false
	}
	for _, word := range tokens(text) {
		if word == wanted[0] || strings.HasPrefix(word, wanted[0]+".") {
			if wanted = wanted[1:]; len(wanted) == 0 {
				return true
			}
		}
	}
	return false
}

func tokens(text string) []string {
	text = strings.ReplaceAll(strings.ReplaceAll(" "+text, " from ", " from_"), " to ", " to_")
	return strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(` :,@"`, r) })
}

// Clauses tells an event that was seen, with a clause for each line of its trace. Patterns match these.
func (r *Run) Clauses(event int) []string {
	return r.clauses(event, func(text string) string { return text })
}

// clauses is Clauses with a change to each text of the trace.
func (r *Run) clauses(event int, changed func(text string) string) (clauses []string) {
	if t := &r.turns[event]; t.happened() && t.coming.Source == sim.OfClock {
		text := t.coming.Text()
		timer := strings.Replace(describe(t.coming), tell.Label(text), tell.Label(changed(text)), 1)
		clauses = append(clauses, timer+" is due")
	} else if t.happened() && t.coming.Source == sim.OfDisk && t.coming.Name != sim.Fsync {
		clauses = append(clauses, t.coming.Target.String()+" ends")
	}
	for _, e := range r.Of(event) {
		e.Text = changed(e.Text)
		clauses = append(clauses, tell.Sentence(e))
	}
	return clauses
}

// happened says whether the coming event of a turn has happened in it.
func (t *turn) happened() bool { return t.hand == nil || t.hand.Act == sim.ActNow }

func (r *Run) shows(event int, pattern string) bool {
	return slices.ContainsFunc(r.Clauses(event), func(clause string) bool { return matches(pattern, clause) })
}

// latest finds the last event after since, up to the present one, that matches a pattern. It is 0 if none
// does.
func (r *Run) latest(pattern string, since int) int {
	for event := r.At(); event > since; event-- {
		if r.shows(event, pattern) {
			return event
		}
	}
	return 0
}

// earliest finds the first event after since, up to the present one, that meets the pattern of a condition.
// It is 0 if none does. A strange value meets no word of the pattern, and a strange instance does not count.
func (r *Run) earliest(pattern string, since int, strange choices) (event int, clause string) {
	veil := func(text string) string { return r.veiled(text, pattern, strange.values) }
	for event := since + 1; event <= r.At(); event++ {
		if !r.shows(event, pattern) {
			continue
		}
		for n, clause := range r.clauses(event, veil) {
			isOut := slices.ContainsFunc(strange.instances, func(l string) bool { return matches(l, clause) })
			if !isOut && matches(pattern, withoutRival(pattern, clause)) {
				return event, r.Clauses(event)[n]
			}
		}
	}
	return 0, ""
}

// withoutRival cuts the higher round from the clause of an abort, unless the pattern asks for a reason.
// Otherwise "aborts round 2" would match "aborts round 1 because of round 2".
func withoutRival(pattern, clause string) string {
	if !slices.Contains(tokens(pattern), "because") {
		clause, _, _ = strings.Cut(clause, " because of round ")
	}
	return clause
}

// veiled is a text of the trace with "?" in place of each value that is strange, or that a pattern does not
// have in full. Each message of a batch is a value, and so is a whole state of CASPaxos.
func (r *Run) veiled(text, pattern string, strange []string) string {
	var words, values []string
	var places []int // Of the values among the words.
	for text != "" {
		word := caption.Token(text)
		if word[0] == '"' {
			values, places = append(values, caption.Bare(word, len(word))), append(places, len(words))
		}
		words, text = append(words, word), text[len(word):]
	}
	spaced := func(text string) string { return " " + strings.Join(tokens(text), " ") + " " }
	for n, value := range values {
		whole := value
		if r.kind.rewritable() {
			whole = strings.Join(values, " ")
		}
		if slices.Contains(strange, value) || !strings.Contains(spaced(pattern), spaced(whole)) {
			words[places[n]] = `"?"`
		}
	}
	return strings.Join(words, "")
}

// check returns an error unless a condition holds for the events after since. stories/README.md lists
// them.
func (r *Run) check(condition string, since int) error {
	fallen := r.session.Fallen()
	switch verb, rest, _ := strings.Cut(strings.TrimSpace(condition), " "); verb {
	case "safe":
		if len(fallen) > 0 {
			return &fallen[0].Violation
		}
	case "settled":
		if !r.session.Settled() {
			return errors.New("the faults have not healed, or a property still waits")
		}
	case "falls":
		if !slices.ContainsFunc(fallen, func(p sim.Property) bool { return matches(rest, p.Property) }) {
			return fmt.Errorf("%s has not fallen", rest)
		}
	case "never":
		if event, _ := r.earliest(rest, since, choices{}); event > 0 {
			return fmt.Errorf("%q has happened in event %d", rest, event)
		}
	case "within":
		return r.within(rest, since)
	default:
		if event, _ := r.earliest(condition, since, choices{}); event == 0 {
			return fmt.Errorf("%q has not happened", condition)
		}
	}
	return nil
}

// within checks "3 interventions".
func (r *Run) within(text string, since int) error {
	number, _, _ := strings.Cut(text, " ")
	most, err := strconv.Atoi(number)
	if err != nil {
		return fmt.Errorf("within %.20q: expected a number, as in within 3 interventions", text)
	}
	done := 0
	for event := since + 1; event <= r.At(); event++ {
		if r.turns[event].hand != nil {
			done++
		}
	}
	if done > most {
		return fmt.Errorf("%d interventions: expected at most %d", done, most)
	}
	return nil
}
