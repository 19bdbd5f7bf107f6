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
func (r *Run) Clauses(event int) (clauses []string) {
	if t := &r.turns[event]; t.happened() && t.coming.Source == sim.OfClock {
		clauses = append(clauses, describe(t.coming)+" is due")
	} else if t.happened() && t.coming.Source == sim.OfDisk && t.coming.Name != sim.Fsync {
		clauses = append(clauses, t.coming.Target.String()+" ends")
	}
	for _, e := range r.Of(event) {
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
// It is 0 if none does.
func (r *Run) earliest(pattern string, since int) (event int, clause string) {
	for event := since + 1; event <= r.At(); event++ {
		clauses, lines := r.Clauses(event), r.Of(event)
		untraced := len(clauses) - len(lines) // The clause of a timer or a disk comes first.
		for n, clause := range clauses {
			if !matches(pattern, withoutRival(pattern, clause)) {
				continue
			}
			if n < untraced || namesWhole(pattern, r.valuesIn(lines[n-untraced])) {
				return event, clause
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

// valuesIn lists the values in a line of the trace. Each message of a batch is one, and so is a whole state
// of CASPaxos.
func (r *Run) valuesIn(e sim.TraceEvent) (values []string) {
	for text := e.Text; strings.Contains(text, `"`); {
		_, behind, _ := strings.Cut(text, `"`)
		text = `"` + behind
		quoted, err := strconv.QuotedPrefix(text)
		if err != nil {
			break
		}
		values, text = append(values, caption.Bare(quoted, len(quoted))), text[len(quoted):]
	}
	if r.kind.rewritable() {
		return []string{strings.Join(values, " ")}
	}
	return values
}

// namesWhole says whether each word that a pattern takes from some values belongs to one that it has in full.
func namesWhole(pattern string, values []string) bool {
	wanted := tokens(pattern)
	spaced := func(words []string) string { return " " + strings.Join(words, " ") + " " }
	for _, word := range wanted {
		inPart, inFull := false, false
		for _, value := range values {
			if matches(word, value) {
				inPart = true
				inFull = inFull || strings.Contains(spaced(wanted), spaced(tokens(value)))
			}
		}
		if inPart && !inFull {
			return false
		}
	}
	return true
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
		if event, _ := r.earliest(rest, since); event > 0 {
			return fmt.Errorf("%q has happened in event %d", rest, event)
		}
	case "within":
		return r.within(rest, since)
	default:
		if event, _ := r.earliest(condition, since); event == 0 {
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
