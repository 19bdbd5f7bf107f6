package draw

import (
	"strings"

	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
)

// say gives a label its final form.
func (c *scene) say(text string) string {
	text = tell.Pretty(text)
	most := maxLabel
	if hasTurn(text) {
		most = maxLabel * 3 / 2 // For the state at its end.
	}
	if c.options.Brief {
		text = c.rounds.Short(text)
	}
	if c.options.Brief && !c.slides {
		most = 2 * maxLabel // For a history of commands.
	}
	return tell.Shorten(c.options.Words.Say(text), most)
}

// brief is the text of a message or record: short with Options.Brief, and otherwise whole. A text of CASPaxos
// has no short form, and ends with its state, so it stays whole.
func (c *scene) brief(text string) string {
	if !c.options.Brief || hasTurn(text) {
		return text
	}
	return c.within(tell.Instance(text)) + tell.Label(text)
}

// within is the prefix that names an instance, if the scene has several.
func (c *scene) within(l register.Instance) string {
	if c.instances > 1 && l != 0 {
		return "L" + number(l) + " "
	}
	return ""
}

func (c *scene) markLabel(m mark) string {
	switch e := c.events[m.at]; {
	case !c.options.Brief:
	case m.shape == outcomeMark, m.kind == Facts:
		return tell.Label(e.Text)
	case m.shape == broadcastMark, m.shape == deliverMark:
		return e.Event + " " + tell.Label(e.Text)
	}
	return m.text
}

func (c *scene) operationLabels(o *operation) (call, outcome string) {
	call, outcome = o.text, o.outcome
	if c.options.Brief {
		call = tell.Label(call)
		if outcome != "" {
			outcome = tell.Label(c.events[o.end].Text)
		}
	}
	return c.say(c.within(o.instance) + call), c.say(outcome)
}

// sentence tells the events of a column. Equal messages to several processes share a clause.
func (c *scene) sentence(column int) string {
	var clauses, losses []string
	var last sim.TraceEvent
	for _, m := range c.moments[column] {
		e := c.events[m]
		clause, n := tell.Sentence(e), len(clauses)
		switch {
		case e.Event == "send" && last.Event == "send" && e.Text == last.Text:
			to := " " + last.To.String()
			at := strings.LastIndex(clauses[n-1], to) + len(to)
			clauses[n-1] = clauses[n-1][:at] + ", " + e.To.String() + clauses[n-1][at:]
		case n == 0, actor(e) != actor(last):
			clauses = append(clauses, clause)
		case clause != tell.Sentence(last): // A propose aborts in the same words as its read.
			clauses = append(clauses, strings.TrimPrefix(clause, actor(e).String()+" "))
		}
		last = e
	}
	for _, m := range c.messages {
		if len(m.arrivals) > 0 && m.arrivals[0].atOnce && c.column(m.sent) == column {
			losses = append(losses, tell.Sentence(c.events[m.arrivals[0].at]))
		}
	}
	return c.options.Words.Say(c.rounds.Short(strings.Join(append(clauses, losses...), "; ")))
}
