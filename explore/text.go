package explore

import (
	"fmt"
	"strings"

	"paxon/process"
	"paxon/sim"
)

// text is a choice as a line of a schedule, which no two choices of a state share.
func (x *search) text(s state, c choice) string {
	if c.in.kind == receive {
		return x.receiptText(s, c, sim.Print)
	}
	return x.inputText(x.locals.at(s[c.process-1]), c)
}

// receiptText is the line of a choice that receives a message. The function shows the bodies of messages.
func (x *search) receiptText(s state, c choice, show func(body any) string) string {
	m := x.messages.at(c.in.a)
	shown := m.text(show)
	text := fmt.Sprintf("%v receives %s", c.process, shown)
	for _, id := range s[x.at.messages:] {
		if o := x.messages.at(id); o != m && o.to == m.to && o.text(show) == shown {
			return fmt.Sprintf("%s (%08x)", text, uint32(m.hashes[0].Lo))
		}
	}
	return text
}

// isUnnamedReceipt says whether a line is a choice as the releases up to 563d37ee stored it. They left out
// the names of a message and of its fields, unless it had a String method.
func (x *search) isUnnamedReceipt(s state, c choice, line string) bool {
	return x.space == space(x) && c.in.kind == receive && strings.Contains(line, " receives {") &&
		x.receiptText(s, c, func(body any) string { return fmt.Sprint(body) }) == line
}

func (x *search) inputText(l *local, c choice) string {
	switch in := c.in; in.kind {
	case receive, late:
		return fmt.Sprintf("%v receives %v", c.process, x.messages.at(in.a))
	case durable:
		return fmt.Sprintf("%v has a record durable", c.process)
	case forced:
		return fmt.Sprintf("%v has its history done", c.process)
	case call:
		return x.callText(l, x.model.Calls[c.process-1][in.a])
	case lead:
		return fmt.Sprintf("%v elects %v", c.process, process.ID(in.a))
	case suspect:
		p := process.ID(in.a)
		return fmt.Sprintf("%v %s", c.process, suspicionText(p, !l.suspected[p]))
	case fire:
		if name := l.timers[in.a]; name != "" {
			return fmt.Sprintf("%v does job %d: %s", c.process, in.a+1, name)
		}
		return fmt.Sprintf("%v has timer %d fire", c.process, in.a+1)
	case disk:
		return x.diskText(l, c)
	case crash:
		return fmt.Sprintf("%v crashes, %d of %d records and %d of %d batches survive",
			c.process, in.a, l.storing, in.b, l.unforced)
	case start:
		return fmt.Sprintf("%v starts", c.process)
	case act:
		return fmt.Sprintf("%v plays act %d", c.process, in.a+1)
	case end:
		return "the epilogue is played"
	}
	panic(fmt.Sprintf("explore: an input of kind %d", c.in.kind))
}

func (x *search) callText(l *local, c Call) string {
	text := fmt.Sprintf("%v is asked to %s", l.process, c.Name)
	if x.model.Anew && l.incarnation > 1 {
		text += fmt.Sprintf(", as incarnation %d", l.incarnation)
	}
	return text
}

func (x *search) diskText(l *local, c choice) string {
	at, i := c.in.diskOperation()
	r := l.disks[at][i]
	what := "reads"
	switch {
	case r.block != nil && c.in.b == dropped:
		what = "does not write"
	case r.block != nil:
		what = fmt.Sprintf("writes %v to", *r.block)
	}
	return fmt.Sprintf("%v %s block %d of disk %d", c.process, what, r.key, at+1)
}
