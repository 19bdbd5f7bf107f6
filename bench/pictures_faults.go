package bench

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"paxon/internal/prose"
	"paxon/internal/tooling/plot"
	"paxon/seasons/catalog"
)

// A timeline of a fault shows a fifth as much time before the fault as after it, in at most mostSteps steps.
const (
	shownBefore = 0.2
	mostSteps   = 60
)

// faultSheet has a row of timelines for each fault, and a column for each system. A timeline is that of the
// first repetition, for which Config.Aftermath holds.
func (r Report) faultSheet() plot.Sheet {
	s := plot.Sheet{
		Title: "What a client sees when the leader fails",
		Conditions: "Answers over time; the dotted line is the rate before the fault. The red band and the " +
			"time above each panel are the longest wait. Changes are those of the leader. " +
			r.faultSentence(),
		X: "time since the fault, s", Y: "share of the rate before the fault", Level: 1, Top: 1.4,
	}
	for _, p := range r.Points {
		s.Columns = appendNew(s.Columns, r.columnOf(p.Setting))
	}
	for _, fault := range Faults() {
		points := slices.DeleteFunc(slices.Clone(r.Points), func(p Point) bool { return p.Fault != fault })
		if len(points) == 0 {
			continue
		}
		row := plot.Row{Name: fault.title(), To: math.Inf(1), Panels: make([]plot.Panel, len(s.Columns))}
		for _, p := range points { // A row ends with its shortest timeline.
			first := p.Repetitions[0]
			row.To = min(row.To, float64(len(first.instants()))*first.sliceWidth()-first.Outage.At)
			row.From = min(row.From, -first.Outage.At)
		}
		row.From = max(row.From, -shownBefore*row.To)
		for _, p := range points {
			column := slices.Index(s.Columns, r.columnOf(p.Setting))
			row.Panels[column] = panelOf(p.Fault, p.Repetitions[0], row.From, row.To)
		}
		s.Rows = append(s.Rows, row)
	}
	return s
}

// columnOf is the name of a setting without its fault.
func (r Report) columnOf(s Setting) string {
	if slices.ContainsFunc(r.Points, func(p Point) bool { return p.Fault.restarts() }) {
		s.Storage = "" // Only the other faults are tuned, and all share a column.
	}
	name := r.settingName(s, "fault")
	if name == catalog.Default {
		return "Paxon"
	}
	return name
}

// faultSentence says under which conditions the timelines were measured.
func (r Report) faultSentence() string {
	_, constant := r.dimensions()
	parts := []string{"The first repetition of each, with one client"}
	if r.oneLoad() {
		parts[0] += " (" + strings.Replace(r.Points[0].Load(), "C=", "messages in flight: ", 1) + ")"
	}
	for _, d := range constant {
		if d.name == "processes" || d.name == "fsync" || d.name == "size" {
			parts = append(parts, d.name+" "+d.value)
		}
	}
	c := r.Conditions
	if delays := c.delays(); delays != "" {
		parts = append(parts, delays)
	}
	return fmt.Sprintf("%s; %s.", strings.Join(parts, ", "), r.captionEnd())
}

// sliceWidth is that of the timeline in seconds, and 0 without one.
func (r Repetition) sliceWidth() float64 {
	if len(r.instants()) < 2 {
		return 0
	}
	return r.Timeline[1].From
}

// panelOf is the timeline of a repetition between two times, which count from its fault.
func panelOf(fault Fault, r Repetition, from, to float64) plot.Panel {
	o, width := r.Outage, r.sliceWidth()
	gap := o.After.Gap
	p := plot.Panel{
		Note: milliseconds(gap.Seconds * 1e3),
		Band: [2]float64{gap.From - o.At, gap.From + gap.Seconds - o.At},
	}
	switch fault {
	case Limp, PauseAll: // They have many equal gaps.
		changes := prose.Counted(o.After.Changes, "change")
		p = plot.Panel{Note: fmt.Sprintf("rate × %.2f, %s", o.share(), changes)}
	case NoFault:
		p.Note += ", " + prose.Counted(o.After.Changes, "change")
	default:
	}
	if o.final() {
		p.Note = NeverBack
	}
	for some := range slices.Chunk(r.instants(), max(1, int(math.Ceil((to-from)/width/mostSteps)))) {
		step := plot.Step{From: some[0].From - o.At, To: some[len(some)-1].From + width - o.At}
		for _, i := range some {
			step.Y += i.PerSecond / float64(len(some)) / o.Before.perSecond()
		}
		if step.To > from && step.From < to {
			p.Steps = append(p.Steps, step)
		}
	}
	return p
}
