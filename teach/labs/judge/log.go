package judge

import (
	"fmt"
	"slices"
	"strings"

	"paxon/teach/labs/internal/logbook"
)

// How many lines of kit.Log a verdict shows, up to its event and after it.
const (
	logBefore = 30
	logAfter  = 10
)

// log plays the run again, and lists the lines of kit.Log around an event. It is empty if there are none.
func (p *played) log(around int) string {
	defer logbook.Open()()
	var lines []string
	before, s := 0, p.subject.Open(p.Schedule(), nil)
	for more := true; more && len(lines) < before+logAfter; more = s.Events() < p.Events() && s.Step() {
		for _, text := range logbook.Take() {
			lines = append(lines, fmt.Sprintf("  %s: %s", p.placeOf(s.Events()), text))
		}
		if s.Events() <= around {
			before = len(lines)
		}
	}
	if len(lines) == 0 {
		return ""
	}
	shown := lines[max(0, before-logBefore):min(len(lines), before+logAfter)]
	return "Your log:\n" + strings.Join(shown, "\n")
}

// placeOf names an event, and the process whose code runs in it.
func (p *played) placeOf(event int) string {
	if event == 0 {
		return "at the start"
	}
	at := p.places[event]
	n := slices.IndexFunc(p.lines, func(l line) bool { return l.number == event && l.Process != 0 })
	if n >= 0 {
		at = p.lines[n].Process
	}
	return fmt.Sprintf("event %d, %v", event, at)
}
