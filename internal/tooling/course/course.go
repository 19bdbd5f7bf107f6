package course

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/stories"
)

// The names of the files.
const (
	Slides     = "slides.pdf"
	Handout    = "handout.html"
	Notes      = "notes.html"
	topicsFile = "slides.js" // The slides without a run, for the page.
)

// fileOf names a file of a lecture that is not the main one, such as slides-45.pdf.
func fileOf(lecture, file string) string { return strings.Replace(file, ".", "-"+lecture+".", 1) }

// Course says how the files are made.
type Course struct {
	stories.Printer
	// Students leaves out the teacher's notes, the solutions of tasks, and the slides with answers.
	Students bool
}

// Make returns the files, and the content that goes with them. Each lecture has its own slides, handout and
// notes.
func (c Course) Make(content teach.Content) (teach.Content, map[string][]byte, error) {
	if c.Students {
		content = withoutAnswers(content)
	}
	c.Printer = c.Remembering()
	d := deck{Course: c, known: content.Stories}
	files := map[string][]byte{topicsFile: c.topicsScript()}
	main, err := d.publish(*content.Lecture, files, func(file string) string { return file })
	if err != nil {
		return content, nil, err
	}
	content.Lecture, content.Lectures = &main, slices.Clone(content.Lectures)
	for n, l := range content.Lectures {
		if l.Name == main.Name {
			content.Lectures[n] = main
			continue
		}
		named := func(file string) string { return fileOf(l.Name, file) }
		content.Lectures[n], err = d.publish(l, files, named)
		if err != nil {
			return content, nil, err
		}
	}
	content.Papers = main.Papers
	if c.Words != tell.Lamport {
		content.Words = string(tell.Paper)
	}
	return content, files, nil
}

// publish adds the files of a lecture under the names that named gives them, and returns the lecture that
// lists them.
func (d *deck) publish(
	l teach.Lecture, files map[string][]byte, named func(file string) string,
) (teach.Lecture, error) {
	l, slides, err := d.print(l, named(Slides))
	if err != nil {
		return l, err
	}
	l.Handout = named(Handout)
	papers, err := d.Papers(l, d.known) // The notes name the pages of the slides.
	if err != nil {
		return l, err
	}
	files[l.PDF], files[l.Handout] = slides, papers[Handout]
	l.Papers = []teach.Paper{
		{File: l.PDF, Title: "Slides", Text: l.Title + ", as a PDF."},
		{
			File: l.Handout, Title: "Handout",
			Text: "The algorithm, the proof, the questions and the homework.",
		},
	}
	if !d.Students {
		files[named(Notes)] = papers[Notes]
		l.Papers = append(l.Papers,
			teach.Paper{File: named(Notes), Title: "Notes", Text: "Times, advice, answers and solutions."})
	}
	return l, nil
}

// topicsScript sets paxonSlides to the slides of each topic, as SVG.
func (c Course) topicsScript() []byte {
	all := map[string][]string{}
	for name, t := range topics() {
		d := deck{Course: c, unnumbered: true}
		t.draw(&d)
		for _, p := range d.pages {
			all[name] = append(all[name], string(p.SVG()))
		}
	}
	text, _ := json.Marshal(all) // It has only strings.
	return fmt.Appendf(nil, "globalThis.paxonSlides = %s;\n", text)
}

// withoutAnswers is a copy without notes and solutions. The page still tells whether a prediction is right,
// and whether a task is solved.
func withoutAnswers(c teach.Content) teach.Content {
	c.Stories = slices.Clone(c.Stories)
	for n := range c.Stories {
		s := &c.Stories[n]
		s.Steps, s.Task.Solution, s.Task.How = slices.Clone(s.Steps), nil, ""
		for step := range s.Steps {
			s.Steps[step].Notes = ""
		}
	}
	all := append(slices.Clone(c.Lectures), *c.Lecture)
	for n := range all {
		all[n].Parts = slices.Clone(all[n].Parts)
		for part := range all[n].Parts {
			all[n].Parts[part].Notes = ""
		}
	}
	c.Lectures, c.Lecture = all[:len(all)-1], &all[len(all)-1]
	return c
}
