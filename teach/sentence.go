package teach

import (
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
	var lines []sim.TraceEvent
	for n := first; n <= event; n++ {
		for _, e := range r.Of(n) {
			if c.matters(n, e) {
				lines = append(lines, e)
			}
		}
	}
	lines, withCause := r.kind.told(r.turns[first].coming, lines)
	var clauses []string
	if withCause {
		clauses = append(clauses, r.cause(first))
	}
	for _, e := range lines {
		if clause := r.kind.clause(e); clause != "" && !slices.Contains(clauses, clause) {
			clauses = append(clauses, clause)
		}
	}
	return r.plainly(joined(clauses))
}

// cause is the clause with which the sentence of an event begins.
func (r *Run) cause(event int) string {
	if hand := r.turns[event].hand; hand != nil && (len(hand.Links) > 0 || hand.Kept > 0) {
		return hand.What()
	}
	if clauses := r.Clauses(event); len(clauses) > 0 {
		return clauses[0]
	}
	return "nothing changes"
}

// toldFrom is the first event that the sentence of an event tells.
func (r *Run) toldFrom(event int) int {
	if c := r.chart(); event <= c.columns[c.of[event]].last {
		return c.columns[c.of[event]].first
	}
	return event
}

// matters says whether a listener needs a line of the trace.
func (c *chart) matters(event int, e sim.TraceEvent) bool {
	switch e.Event {
	case "send":
		return !c.folded(e.Text, e.From, e.To)
	case "put":
		return c.loud[event]
	case "return":
		return traced.Parse(e.Text).Outcome != "commit" || c.run.setting.Level == sim.LevelRegister
	case "leader":
		return c.run.turns[event].happened()
	case "liar", "deliver", "crash", "start", "fact":
		return !tell.Redundant(e)
	}
	return false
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
