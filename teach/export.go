package teach

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"strings"
	"time"

	"paxon/draw"
	"paxon/internal/tooling/scene"
	"paxon/internal/tooling/slide"
	"paxon/sim"
)

// File is a file of an export.
type File struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

var errEmptyRun = errors.New("nothing has happened yet, so there is nothing to draw: " +
	"let the run go on first, or export this moment as a slide")

// export makes files of the run up to the present event, or up to the violation that the page announces.
// Only the single slide always has the present moment.
func (d *Desk) export(kind string) ([]File, error) {
	r, out := d.run, &strings.Builder{}
	if fall := d.fall(); fall != nil && fall.Event > r.At() && kind != "slide" {
		r = r.fork(true) // A stopped export must leave the page where it is.
		r.Seek(fall.Event)
	}
	o := draw.DefaultOptions()
	o.Words, o.Height = r.style.words, 0
	if d.style.unfolded {
		o.Without = nil
	}
	switch kind {
	case "slide":
		return slides([]scene.Still{d.still()}, nil)
	case "slides":
		if d.scene() != nil {
			return slides(d.Library.Stills(d.story.Story, d.style.words))
		}
		return slides(r.stills())
	case "diagram":
		if r.At() == 0 {
			return nil, errEmptyRun
		}
		o.Title = r.subject.Variant.Name
		pages, err := draw.Pages(r.Events(), o)
		return pictures("diagram.svg", pages, err)
	case "trace":
		trace := sim.NewTrace(out)
		for _, e := range r.Trace() {
			trace.Event(time.Duration(e.Nanoseconds), e)
		}
		return []File{{"run.ndjson", out.String()}}, trace.Err()
	case "shiviz":
		err := draw.ShiViz(out, r.Events(), o.Without)
		return []File{{"shiviz.log", out.String()}}, err
	case "schedule", "test", "story":
		return r.withSchedule(kind)
	}
	return nil, fmt.Errorf("the export %.20q: expected slide, slides, diagram, trace, "+
		"shiviz, schedule, test or story", kind)
}

// Events is Trace as package draw takes it.
func (r *Run) Events() iter.Seq2[sim.TraceEvent, error] {
	return func(yield func(sim.TraceEvent, error) bool) {
		for _, e := range r.Trace() {
			if !yield(e, nil) {
				return
			}
		}
	}
}

// mostSlides is how many slides the export of a run may have.
const mostSlides = 500

// stills has one for each step up to the present event.
func (r *Run) stills() (all []scene.Still, _ error) {
	c := r.chart()
	steps := c.columns[1 : c.of[r.At()]+1]
	switch {
	case len(steps) == 0:
		return nil, errEmptyRun
	case len(steps) > mostSlides:
		return nil, fmt.Errorf("the run has %d steps: expected at most %d for slides; "+
			"go back to an earlier event", len(steps), mostSlides)
	}
	f := r.fork(true)
	for _, step := range steps {
		if r.pause != nil && !r.pause(step.first, r.At()) {
			break
		}
		f.Seek(min(step.last, r.At()))
		all = append(all, f.still(step.first-1, nil))
	}
	return all, nil
}

func slides(stills []scene.Still, err error) ([]File, error) {
	pages := make([][]byte, len(stills))
	for n, s := range stills {
		pages[n] = slide.Of(s).SVG()
	}
	return pictures("slide.svg", pages, err)
}

func pictures(name string, pages [][]byte, err error) (files []File, _ error) {
	if err != nil {
		return nil, err
	}
	for n, name := range draw.PageNames(name, len(pages)) {
		files = append(files, File{name, string(pages[n])})
	}
	return files, nil
}

// withSchedule makes the file of the schedule, and for a test or a story the file that plays it.
func (r *Run) withSchedule(kind string) ([]File, error) {
	const name = "schedule.json"
	if r.author == bySolution {
		return nil, errors.New("the schedule of a shown solution: expected a run of your own")
	}
	s, out := r.fork(r.At() == 0).session.Schedule(), &strings.Builder{}
	if v := r.violationOf(s); v != nil {
		s.Property, s.Detail = v.Property, v.Detail
	}
	if err := s.Write(out); err != nil {
		return nil, err
	}
	files := []File{{name, out.String()}}
	switch kind {
	case "story":
		files = append(files, File{"story.md", r.draft()})
	case "test":
		comment := "TestSchedule shows that " + cmp.Or(s.Property, "no property") + " falls in this run."
		files = append(files, File{"schedule_test.go", r.kind.test(s, comment, name)})
	}
	return files, nil
}

// violationOf is the gravest violation in the run of a schedule, nil if there is none. A healed run goes on
// to its end.
func (r *Run) violationOf(s sim.Schedule) *sim.Violation {
	session := r.subject.Open(s, nil)
	first := session.Finish().Violation
	isRecording := s.Level == "" && s.Events == 0 // Schedule.Play reports only its first violation.
	if first == nil || isRecording {
		return first
	}
	return &gravestIn(session).Violation
}

// draft is a story with a step for each column, for its author to edit.
func (r *Run) draft() string {
	var b strings.Builder
	fmt.Fprintf(&b, "# A run of %q\n\nA run that was made on the teaching page.\n\n", r.subject.Variant.Name)
	b.WriteString("## The beginning\n\nNothing has happened yet.\n")
	c, before := r.chart(), 0
	for _, o := range c.columns[1 : c.of[r.At()]+1] {
		clauses := r.Clauses(o.first)
		if len(clauses) == 0 || r.turns[o.first].coming.ToSelf() && r.style.unfolded {
			continue
		}
		fmt.Fprintf(&b, "\n## Event %d\n\n%s\n\n", o.first, r.sentence(min(o.last, r.At())))
		for event := before + 1; event <= o.first; event++ { // Folded events may read the same.
			if r.shows(event, clauses[0]) {
				fmt.Fprintf(&b, "    until: %s\n", clauses[0])
			}
		}
		before = o.last
	}
	b.WriteString("\n## Now you\n\nMake the run end differently.\n\n    from: The beginning\n    keep: yes\n")
	return b.String()
}
