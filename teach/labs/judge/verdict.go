package judge

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"paxon/conformance"
	"paxon/draw"
	"paxon/internal/prose"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/teach"
)

// unexplained is the verdict on a failure that only its suite can show.
func (e *Exam) unexplained(o Options, f *conformance.Failure) Result {
	return Result{Verdict: teach.Verdict{
		Title: title(e.lab, "not passed"),
		Text: o.words().Say(failing(f.Property)) +
			"\n\nThe suite has found this in a run that the page cannot play.",
		Output:   f.Error(),
		Question: "Which of your lines has produced the last event of the suite's report?",
		Link:     teach.Fragment(teach.Link{Schedule: e.begins[0]}),
	}}
}

func (e *Exam) explained(o Options, v *evidence) Result {
	if v.difference == nil {
		v.difference = differs(v.yours.Events(), "Your part has not kept this promise by the end of the run.",
			"At which event does the run take another course than you expect?")
	}
	r := v.result(o, title(e.lab, "not passed"), failing(v.property))
	if v.fell() && v.property != sim.NoPanic {
		detail := v.yours.say(tell.Pretty(strings.TrimPrefix(v.fall().Detail, "L1: ")))
		r.Verdict.Text += fmt.Sprintf("\n\nThe result, in event %d: %s.", v.fall().Event, detail)
		if !v.yours.Healed() && v.fall().Event > v.event {
			r.Ending = v.yours.picture(v.fall().Event, "The cause: "+v.text)
		}
	}
	return r
}

// result opens the runs at the difference. The lead is the first paragraph.
func (v *evidence) result(o Options, title, lead string) Result {
	v.yours.speak(o.words())
	say := v.yours.say
	r := Result{
		Verdict: teach.Verdict{
			Title: title, Question: say(v.question), Link: v.yours.link(v.event),
			Output: strings.TrimSpace(v.yours.stack + "\n\n" + v.yours.rounds.Short(v.yours.log(v.event))),
			Text: fmt.Sprintf("%s\n\nEvent %d, at %v: %s", say(lead), v.event, v.yours.times[v.event],
				say(v.text)),
		},
		Steps:   v.yours.steps(),
		Picture: v.yours.picture(v.event, v.text+" "+v.question),
	}
	for _, hint := range v.hints {
		r.Verdict.Hints = append(r.Verdict.Hints, say(hint))
	}
	if v.sound != nil {
		r.Verdict.Sound = v.sound.link(v.sound.near(v.yours, v.event))
	}
	return r
}

// picture is the slide of an event. It is empty if the run has nothing to draw.
func (p *played) picture(event int, title string) string {
	shown := slices.DeleteFunc(slices.Clone(p.lines), func(l line) bool { return l.number > event })
	for n, l := range shown {
		if strings.HasPrefix(l.Text, sim.NoPanic) && p.words.Say(l.Text) != l.Text {
			shown[n].Text = sim.NoPanic // The picture would reword the text of the panic.
		}
	}
	o := draw.Options{Title: p.say(title), Words: p.words, Without: []draw.Kind{draw.Acks}}
	if p.Schedule().Level != sim.LevelLeader {
		o.Without = append(o.Without, draw.Heartbeats)
	}
	if len(p.where("receive", func(l line) bool { return l.number == event && l.From == l.To })) == 0 {
		o.Without = append(o.Without, draw.Self)
	}
	slide, _ := draw.Slide(func(yield func(sim.TraceEvent, error) bool) { // The text suffices after an error.
		for n := 0; n < len(shown) && yield(shown[n].TraceEvent, nil); n++ {
		}
	}, o)
	return Fitted(string(slide))
}

// Fitted lets a picture take the size of its window.
func Fitted(svg string) string {
	size := regexp.MustCompile(`(<svg [^>]*)width="\d+" height="\d+"`)
	return size.ReplaceAllString(svg, `${1}width="100%" height="100%"`)
}

func failing(property string) string {
	return fmt.Sprintf("The property “%s” does not hold. *%s*", property, promise(property))
}

// countedIn says how much a layer has tried.
func countedIn(layer string, n int) string {
	switch layer {
	case conformance.Script:
		return prose.Counted(n, "prepared run")
	case conformance.Persistence:
		return prose.Counted(n, "run") + " with a crash at a chosen point"
	case conformance.Seeds:
		return prose.Counted(n, "random run")
	case conformance.Branches:
		return prose.Counted(n, "run") + " that build on each other"
	case conformance.Hygiene:
		return prose.Counted(n, "run") + " for determinism"
	case conformance.Exhaustive:
		return fmt.Sprint(n, " schedules or states")
	}
	return prose.Counted(n, "run") + " with prepared " + layer
}

// passed is the verdict on a part that passes its lab.
func passed(lab int, text string) Result {
	return Result{Verdict: teach.Verdict{Title: title(lab, "passed"), Passed: true, Text: text + next(lab)}}
}
