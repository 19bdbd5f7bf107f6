package service

import (
	"slices"
	"strings"

	"paxon/draw"
	"paxon/process"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/teach/labs/kit"
)

// Failure is the verdict on the first stage that fails.
type Failure struct {
	Stage          int // An index of Stages.
	Text, Question string
	Hints          []string
	Output         string // The events, and a learner's own texts.
	Stack          string // Of a panic or a refusal, or empty.
	Picture        string // As SVG, or empty.
}

func (r *run) failure(drawn bool) *Failure {
	headline := strings.ReplaceAll(r.flaw.text, "\n\n", " ")
	r.pointAtSnapshot()
	f, shown := r.flaw, r.shown()
	var lines []string
	for _, e := range shown {
		lines = append(lines, e.String())
	}
	failure := &Failure{
		Stage: r.stage, Text: f.text, Question: f.question, Hints: f.hints, Stack: f.stack,
		Output: strings.Join(lines, "\n"),
	}
	if f.detail != "" {
		failure.Output += "\n\n" + f.detail
	}
	if drawn && len(shown) > 0 {
		failure.Picture = r.picture(headline, shown)
	}
	return failure
}

// picture draws events. It is empty if that fails, because the text of the verdict suffices.
func (r *run) picture(title string, shown []event) string {
	trace := r.trace(shown)
	events := func(yield func(sim.TraceEvent, error) bool) {
		for _, e := range trace {
			if !yield(e, nil) {
				return
			}
		}
	}
	pages, err := draw.Pages(events, draw.Options{Title: title, Words: tell.Paper, NoLegend: true})
	if err != nil {
		return ""
	}
	return string(pages[0])
}

// trace has the start of each process, the shown events, and the sending of their messages.
func (r *run) trace(shown []event) (trace []sim.TraceEvent) {
	lives := map[process.ID]process.Incarnation{}
	for n := range kit.Servers + len(r.calls) {
		start := sim.TraceEvent{Event: "start", Process: process.ID(n + 1), Text: "server"}
		if n >= kit.Servers {
			start.Text = "client"
		}
		trace = append(trace, start)
	}
	for _, e := range r.events {
		isShown := func(s event) bool { return s.serial == e.serial }
		if e.kind == sends {
			isShown = func(s event) bool { return s.message == e.message }
		}
		if !slices.ContainsFunc(shown, isShown) {
			continue
		}
		t := e.traced()
		if e.kind == restarts {
			lives[e.at]++
			t.Incarnation = lives[e.at]
		}
		trace = append(trace, t)
	}
	return trace
}

// traced is the event as package draw takes it.
func (e event) traced() sim.TraceEvent {
	t := sim.TraceEvent{Nanoseconds: int64(e.time), Process: e.at}
	if e.message != 0 {
		t.Process, t.From, t.To, t.Message, t.Text = 0, e.from, e.at, e.message, e.data()
	}
	switch e.kind {
	case sends:
		t.Event = "send"
	case receives:
		t.Event = "receive"
	case loses:
		t.Event, t.Reason = "lost", "link"
	case misses:
		t.Event, t.Reason = "lost", "down"
	case crashes:
		t.Event = "crash"
	case restarts:
		t.Event = "start"
	default:
		t.Event, t.Text = "fact", e.label()
	}
	return t
}
