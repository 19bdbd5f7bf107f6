package project

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/lockstep"
	"paxon/process"
	"paxon/sim"
)

// wrongStep finds the event that a verdict shows. If something is missing in the end, that is its last trace.
func (r *run) wrongStep(moments []moment, values []string, detail string) (event int, text string) {
	event = min(r.fall.Event, len(moments)-1)
	text = fmt.Sprintf("Event %d, at %v: %s.", event, r.fall.At, detail)
	if len(moments[event].steps) == 0 && len(values) > 0 {
		for event > 1 && !(moments[event].news && strings.Contains(moments[event].text, values[0])) {
			event--
		}
		text = fmt.Sprintf("The time is up: %s.\n\nThe last step that mentions %s is event %d.",
			detail, values[0], event)
	}
	if w := lostWrite(moments); w != nil {
		text += fmt.Sprintf("\n\nThe crash in event %d has lost the unfinished write %s. %s, while "+
			"that write was unfinished.", w.crash, clipped(w.record), w.overtaken)
	}
	return event, text
}

// write is a record that is not durable yet.
type write struct {
	record    string
	asker     process.ID // The sender of the message that has caused it, or 0.
	overtaken string     // What its process has done too early. It is empty if there is nothing.
	answered  bool       // That was an answer to the asker.
	crash     int        // The event that has lost it.
	decided   bool       // It notes a decision, which the process can learn again. Nothing relies on it.
}

// notesDecision says whether a record has values, and the step that stores it delivers all of them.
func notesDecision(s lockstep.Step, record []byte) bool {
	values := requested.FindAllString(string(record), -1)
	undelivered := func(v string) bool { return !slices.Contains(s.Answer.Deliver, strings.Trim(v, `"`)) }
	return len(values) > 0 && !slices.ContainsFunc(values, undelivered)
}

// overtake notes whether a step relies on the write. A leader may propose a value before its own write is
// durable, so most messages do not count. A fresh write is one of this step.
func (w *write) overtake(s lockstep.Step, event int, fresh bool) {
	if w.decided {
		return
	}
	for _, l := range s.Answer.Send {
		answers := l.To == w.asker && s.Event.From == w.asker && len(s.Answer.Send) == 1
		if !w.answered && (answers || fresh && s.Event.Kind == lockstep.Timer && !requested.Match(l.Body)) {
			w.answered = answers
			w.overtaken = fmt.Sprintf("%v has sent %s in event %d", s.Process, clipped(lockstep.Text(l.Body)),
				event)
		}
	}
	for _, value := range s.Answer.Deliver {
		if w.overtaken == "" && s.First && strings.Contains(w.record, strconv.Quote(value)) {
			w.overtaken = fmt.Sprintf("%v has delivered %q in event %d", s.Process, value, event)
		}
	}
}

// lostWrite finds the last write that a restart lacks, and that something has overtaken. It may be nil.
func lostWrite(moments []moment) (lost *write) {
	open, durable := map[process.ID][]write{}, map[process.ID]int{}
	for n, m := range moments {
		for _, e := range m.trace {
			for i := 0; e.Event == "crash" && i < len(open[e.Process]); i++ {
				open[e.Process][i].crash = n
			}
		}
		for _, s := range m.steps {
			p := s.Process
			switch s.Event.Kind {
			case lockstep.Stored:
				open[p], durable[p] = open[p][1:], durable[p]+1
			case lockstep.Start:
				for _, w := range open[p][len(s.Event.Records)-durable[p]:] {
					if w.answered || w.overtaken != "" && (lost == nil || !lost.answered) {
						lost = &w
					}
				}
				open[p], durable[p] = nil, len(s.Event.Records)
			}
			older := len(open[p])
			for _, record := range s.Answer.Store {
				w := write{record: lockstep.Text(record), asker: s.Event.From}
				w.decided = notesDecision(s, record)
				open[p] = append(open[p], w)
			}
			for i := range open[p] {
				open[p][i].overtake(s, n, i >= older)
			}
		}
	}
	return lost
}

// proposers are the processes that have sent a value to several others, as a leader does.
func (r *run) proposers() (all group) {
	h := habits{}
	for _, s := range r.Steps {
		if kind, is := h.broadcast(s); is && h[kind].carries {
			all |= only(s.Process)
		}
	}
	return all
}

// keeper is a process that has got the one value of a violation in a message, and has never crashed. It is 0
// if there is none.
func (r *run) keeper(values []string) process.ID {
	for _, s := range r.Steps {
		crashes := func(i sim.Intervention) bool { return i.Act == sim.ActCrash && i.Process == s.Process }
		if len(values) == 1 && strings.Contains(string(s.Event.Body), values[0]) &&
			!slices.ContainsFunc(r.schedule.Interventions, crashes) {
			return s.Process
		}
	}
	return 0
}
