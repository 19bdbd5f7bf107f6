package project

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"paxon/draw"
	"paxon/internal/prose"
	"paxon/internal/tooling/lockstep"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/labs/judge"
)

// moment is an event of a run that was repeated from its tape.
type moment struct {
	trace []sim.TraceEvent
	steps []lockstep.Step
	text  string // For the transcript. It is empty if nothing has happened that a program could see.
	news  bool   // It is more than the repetition of a message.
}

// How many moments and interventions a verdict prints.
const mostMoments, mostInterventions = 18, 30

func (e Exam) verdict(r *run) *judge.Result {
	property, detail := r.fall.Property, r.fall.Detail
	if property == sim.NoLoop {
		property, detail = lockstep.Conduct, "The program floods: "+detail
	}
	result := refused(fmt.Sprintf("The property “%s” does not hold. *%s*\n\n", property,
		lockstep.Promises()[property]), r.said)
	v := &result.Verdict
	if !e.Grade {
		v.Output = strings.TrimSpace(fmt.Sprintf("%s\n\nRepeat the run: paxon lab check --stage %d --seed "+
			"%d %s",
			r.said, r.stage, r.Seed, quoted(e.Folder)))
	}
	if e.Grade || r.fall.Event == 0 {
		v.Text += detail + "."
		return result
	}
	moments := r.repeat()
	values := requested.FindAllString(detail, -1)
	wrong, text := r.wrongStep(moments, values, detail)
	v.Text += text
	if property != lockstep.Conduct {
		v.Question, v.Hints = r.advice(moments, property, values)
	}
	result.Excerpt = excerpt(moments, values, wrong)
	v.Link = teach.Fragment(teach.Link{Schedule: r.schedule, At: wrong})
	tape, _ := json.Marshal(r.Tape) // Its bodies were parsed.
	v.Tape, result.Picture = string(tape), picture(moments[:wrong+1], strings.Split(text, "\n")[0])
	for _, m := range moments {
		v.Events = append(v.Events, m.text)
	}
	result.Transcript = strings.Join(v.Events, "")
	for _, i := range r.schedule.Interventions {
		if i.Message != sim.Timer { // The transcript has the late timers.
			result.Steps = append(result.Steps, strings.Replace(clipped(i.String()), "broadcasts",
				"gets the request", 1))
		}
	}
	result.Steps = slices.Compact(result.Steps)
	if more := len(result.Steps) - mostInterventions; more > 1 {
		result.Steps = append(result.Steps[:mostInterventions], fmt.Sprintf("and %d more", more))
	}
	return result
}

// repeat plays the tape with a trace, and lists the events by their numbers.
func (r *run) repeat() (moments []moment) {
	var rig *lockstep.Rig
	var m moment
	s := r.Tape.Subject(func(opened *lockstep.Rig) { rig = opened }).
		Open(r.schedule, sim.TraceTo(func(e sim.TraceEvent) { m.trace = append(m.trace, e) }))
	for seen, more := 0, true; more; more = s.Step() {
		m.steps, seen = rig.Steps[seen:], len(rig.Steps)
		var lines []string
		for _, e := range m.trace {
			if e.Event == "lost" && e.Reason == "link" || e.Event == "crash" || e.Event == "heal" {
				m.news = m.news || !tell.Periodic(e.Text)
			}
			switch e.Event {
			case "lost":
				body, _, _ := strings.Cut(e.Text, "\t")
				lines = append(lines, fmt.Sprintf("a message from %v to %v is lost (%s): %s", e.From, e.To,
					strings.Replace(e.Reason, "link", "on its way", 1), body))
			case "crash", "heal", "link", "hand":
				lines = append(lines, tell.Sentence(e))
			}
		}
		for _, step := range m.steps {
			a := step.Answer
			m.news = m.news || len(a.Deliver)+len(a.Store) > 0 || !step.Known &&
				step.Event.Kind != lockstep.Timer
			lines = append(lines, told(step, false))
		}
		for _, line := range lines {
			m.text += fmt.Sprintf("Event %d, at %v: %s\n", len(moments), s.World().Now(), line)
		}
		moments, m = append(moments, m), moment{}
	}
	return moments
}

// told is a step in words, with a line for each thing that the program does.
func told(s lockstep.Step, timers bool) string {
	e, a := s.Event, s.Answer
	var records []string
	for _, record := range e.Records {
		records = append(records, "has "+lockstep.Text(record))
	}
	lines := append([]string{s.Process.String() + " " + map[string]string{
		lockstep.Start:   "starts with " + prose.Counted(len(e.Records), "record"),
		lockstep.Message: fmt.Sprintf("gets from %v: %s", e.From, lockstep.Text(e.Body)),
		lockstep.Timer:   fmt.Sprintf("gets the timer %q", e.Name),
		lockstep.Request: fmt.Sprintf("gets the request %q", e.Value),
		lockstep.Stored:  fmt.Sprintf("hears that its write %d is durable", e.Count),
	}[e.Kind]}, records...)
	for _, line := range a.Log {
		lines = append(lines, "logs: "+line)
	}
	for _, value := range a.Deliver {
		lines = append(lines, fmt.Sprintf("delivers %q", value))
	}
	for _, record := range a.Store {
		lines = append(lines, "stores "+lockstep.Text(record))
	}
	var receivers []string
	for n, l := range a.Send {
		receivers = append(receivers, l.To.String())
		if n+1 == len(a.Send) || !slices.Equal(l.Body, a.Send[n+1].Body) {
			lines = append(lines, "sends to "+strings.Join(receivers, ", ")+": "+lockstep.Text(l.Body))
			receivers = nil
		}
	}
	for _, t := range a.Timers {
		if timers && t.After != nil {
			lines = append(lines, fmt.Sprintf("sets the timer %q to %v ms", t.Name, *t.After))
		}
	}
	return strings.Join(lines, "\n    ")
}

// excerpt has the last moments up to the wrong one that mention some values, crash a process, or store.
// It always has the first delivery of the last value.
func excerpt(moments []moment, values []string, wrong int) string {
	var shown []string
	first := slices.IndexFunc(moments, func(m moment) bool {
		return len(values) > 0 && strings.Contains(m.text, "delivers "+values[len(values)-1])
	})
	for n := wrong; n >= 0; n-- {
		m := moments[n]
		concerns := len(values) == 0 && n > wrong-4 ||
			slices.ContainsFunc(values, func(v string) bool { return strings.Contains(m.text, v) }) ||
			len(values) > 1 && n > first && strings.Contains(m.text, "\n    stores ") ||
			slices.ContainsFunc(m.trace, func(e sim.TraceEvent) bool {
				return e.Event == "crash" || e.Incarnation > 1
			})
		if n == wrong || n == first || m.news && concerns && len(shown) < mostMoments {
			shown = append(shown, brief(m.text))
		}
	}
	slices.Reverse(shown)
	return "The last steps that matter (run.txt has all):\n" + strings.Join(shown, "\n")
}

func picture(moments []moment, title string) string {
	slide, _ := draw.Slide(func(yield func(sim.TraceEvent, error) bool) { // The text suffices after an error.
		for _, m := range moments {
			for _, e := range m.trace {
				if !yield(e, nil) {
					return
				}
			}
		}
	}, draw.Options{Title: title, Without: []draw.Kind{draw.Heartbeats, draw.Self}})
	return judge.Fitted(string(slide))
}
