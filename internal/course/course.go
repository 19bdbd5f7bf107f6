package course

import (
	"slices"

	"paxon/teach"
	"paxon/teach/stories"
)

// The names of the files.
const (
	Slides  = "slides.pdf"
	Handout = "handout.html"
	Notes   = "notes.html"
)

// Course says how the files are made.
type Course struct {
	stories.Printer
	// Students leaves out the teacher's notes, the solutions of tasks, and the slides with answers.
	Students bool
}

// Make returns the files, and the content that goes with them. The slides cover all lectures, and the other
// files the main one.
func (c Course) Make(content teach.Content) (teach.Content, map[string][]byte, error) {
	if c.Students {
		content = withoutAnswers(content)
	}
	d := deck{Course: c, known: content.Stories, first: map[[2]string]int{}}
	d.title(*content.Lecture)
	main, err := d.lecture(*content.Lecture)
	if err != nil {
		return content, nil, err
	}
	content.Lecture, content.Lectures = &main, slices.Clone(content.Lectures)
	for n, l := range content.Lectures {
		if content.Lectures[n], err = d.lecture(l); err != nil {
			return content, nil, err
		}
	}
	files, err := c.Papers(main, content.Stories)
	if err != nil {
		return content, nil, err
	}
	files[Slides], err = pdf(main.Title, d.pages)
	content.Papers = []teach.Paper{
		{File: Slides, Title: "Slides", Text: "The problem, the algorithm, the proof and the stories."},
		{File: Handout, Title: "Handout", Text: "The algorithm, the proof, the questions and the homework."},
	}
	if c.Students {
		delete(files, Notes)
	} else {
		content.Papers = append(content.Papers,
			teach.Paper{File: Notes, Title: "Notes", Text: "Times, advice, answers and solutions."})
	}
	return content, files, err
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
