package teach

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/traced"
	"paxon/sim"
	"paxon/sim/tell"
)

// sentence tells the column of an event, up to that event. It tells a folded event alone.
func (r *Run) sentence(event int) string {
	if event == 0 {
		return "Nothing has happened yet."
	}
	c, first := r.chart(), r.toldFrom(event)
	clauses := r.Clauses(first)
	if t := &r.turns[first]; t.hand != nil && (len(t.hand.Links) > 0 || t.hand.Kept > 0) {
		clauses = []string{t.hand.What()}
	} else if len(clauses) == 0 {
		clauses = []string{"nothing changes"}
	}
	clauses = clauses[:1]
	for n := first; n <= event; n++ {
		for _, e := range r.Of(n) {
			if clause := c.consequence(n, e); clause != "" && !slices.Contains(clauses, clause) {
				clauses = append(clauses, clause)
			}
		}
	}
	if r.hasChanges() {
		clauses = changeClauses(clauses)
	}
	return r.plainly(joined(clauses))
}

// toldFrom is the first event that the sentence of an event tells.
func (r *Run) toldFrom(event int) int {
	if c := r.chart(); event <= c.columns[c.of[event]].last {
		return c.columns[c.of[event]].first
	}
	return event
}

// consequence tells a line of the trace if a listener needs it.
func (c *chart) consequence(event int, e sim.TraceEvent) string {
	switch e.Event {
	case "send":
		if !c.folded(e.Text, e.From, e.To) {
			return fmt.Sprintf("%v sends %s", e.From, labelled(e.Text, tell.Instance(e.Text)))
		}
	case "put":
		if c.loud[event] {
			return tell.Sentence(e)
		}
	case "return":
		if traced.Parse(e.Text).Outcome != "commit" || c.run.setting.Level == sim.LevelRegister {
			return tell.Sentence(e)
		}
	case "leader":
		if c.run.turns[event].happened() {
			return tell.Sentence(e)
		}
	case "liar", "deliver", "crash", "start", "fact":
		if !tell.Redundant(e) {
			return tell.Sentence(e)
		}
	}
	return ""
}

// joined makes one sentence of clauses. A subject is not repeated.
func joined(clauses []string) string {
	const most = 5
	text, subject := "", ""
	for n, clause := range clauses[:min(len(clauses), most)] {
		first, rest, _ := strings.Cut(clause, " ")
		switch {
		case n == 0:
			text = clause
		case first != subject:
			text += "; " + clause
		case n == len(clauses)-1:
			text += " and " + rest
		default:
			text += ", " + rest
		}
		subject = first
	}
	first, _, _ := strings.Cut(text, " ")
	if slices.Contains([]string{"the", "all", "every", "disk", "nothing"}, first) {
		text = strings.ToUpper(text[:1]) + text[1:]
	}
	return text + "."
}
