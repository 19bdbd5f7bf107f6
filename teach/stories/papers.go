package stories

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"html"
	"html/template"
	"regexp"
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/teach"
)

//go:embed papers/*.html
var templates embed.FS

// Printer makes the printable files of a lecture.
type Printer struct {
	Library teach.Library
	Words   tell.Words
	// URL is the address of the page. Without one, links go to index.html beside the file.
	URL string

	drawn map[string][]scene.Still // By story. It is nil unless the printer remembers them.
}

// Remembering returns a printer that plays each story only once, for all its lectures. Its Library and Words
// must not change, and it is for one goroutine.
func (p Printer) Remembering() Printer {
	p.drawn = map[string][]scene.Still{}
	return p
}

// Address is that of a step of a story, from 1. It names the paper's words, because a page has the
// textbook's unless it is told otherwise.
func (p Printer) Address(s teach.Story, step int) string {
	if step == 1 {
		step = 0
	}
	address := cmp.Or(p.URL, "index.html") + "#" + teach.Fragment(s.Link(step))
	if p.Words != tell.Lamport {
		address += "&words=" + string(tell.Paper)
	}
	return address
}

// Stills has the picture of each step.
func (p Printer) Stills(s teach.Story) ([]scene.Still, error) {
	if stills, known := p.drawn[s.Name]; known {
		return stills, nil
	}
	stills, err := p.play(s)
	if err == nil && p.drawn != nil {
		p.drawn[s.Name] = stills
	}
	return stills, err
}

// play draws the steps of a story. A program's own season may have the name of a standard one. A story that
// does not play with it is drawn with the standard seasons.
func (p Printer) play(s teach.Story) ([]scene.Still, error) {
	stills, err := p.Library.Stills(s, p.Words)
	if err == nil {
		return stills, nil
	}
	if standard, other := (teach.Library{}).Stills(s, p.Words); other == nil {
		return standard, nil
	}
	return nil, err
}

// paper is the data of both templates.
type paper struct {
	teach.Lecture
	Minutes  int
	Layers   []layer
	Rules    []scene.Line // Of Paxos. There are none if all stories are of CASPaxos.
	CASPaxos *changeSheet // It is nil unless a story is of CASPaxos.
	Chapters []chapter
	Stories  []chapter // The first chapter of each story.
}

// chapter is a part of a lecture, with its story unless it has slides.
type chapter struct {
	teach.Story
	Part       teach.Part
	Begin, End int          // In minutes.
	Opening    []teach.Step // The steps before the first question.
	Asked      []figure     // The run at that question.
	Runs       []figure     // Each run at its end.
}

// Papers makes handout.html for the students and notes.html for the teacher. Both cover the stories of the
// lecture, which must be among the known ones. They need no other file.
func (p Printer) Papers(l teach.Lecture, known []teach.Story) (map[string][]byte, error) {
	data := paper{Lecture: l, Layers: layers()}
	for _, part := range l.Parts {
		c := chapter{Part: part, Begin: data.Minutes, End: data.Minutes + part.Minutes}
		if part.Slides == "" {
			if err := p.illustrate(&c, known); err != nil {
				return nil, err
			}
		}
		isSame := func(earlier chapter) bool { return earlier.Name == c.Name }
		if part.Slides == "" && !slices.ContainsFunc(data.Stories, isSame) {
			data.Stories = append(data.Stories, c)
		}
		data.Chapters, data.Minutes = append(data.Chapters, c), c.End
	}
	if slices.ContainsFunc(data.Stories, p.runsCASPaxos) {
		data.CASPaxos = p.changeSheet()
	}
	if data.CASPaxos == nil || slices.ContainsFunc(data.Stories, p.lacksCASPaxos) {
		data.Rules = p.Algorithm()
	}
	return p.render(data)
}

func (p Printer) illustrate(c *chapter, known []teach.Story) (err error) {
	if c.Story, err = named(c.Part.Story, known); err != nil {
		return fmt.Errorf("the lecture has %w", err)
	}
	stills, err := p.Stills(c.Story)
	if err != nil {
		return err
	}
	c.Runs = wholeRuns(c.Story, stills)
	c.Opening, c.Asked = c.Steps, c.Runs
	if n := slices.IndexFunc(c.Steps, func(step teach.Step) bool { return len(step.Answers) > 0 }); n >= 0 {
		c.Opening, c.Asked = c.Steps[:n], []figure{figureOf(stills, n)}
	}
	return nil
}

func (p Printer) render(data paper) (map[string][]byte, error) {
	t, err := template.New("").Funcs(template.FuncMap{
		"prose":   func(text string) template.HTML { return prose(p.Words.Say(text)) },
		"address": func(s teach.Story, step int) template.URL { return template.URL(p.Address(s, step)) },
		"ordinal": func(index int) int { return index + 1 },
		"clock":   func(minutes int) string { return fmt.Sprintf("%d:%02d", minutes/60, minutes%60) },
	}).ParseFS(templates, "papers/*.html")
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, name := range []string{"handout.html", "notes.html"} {
		var out bytes.Buffer
		if err := t.ExecuteTemplate(&out, name, data); err != nil {
			return nil, err
		}
		files[name] = out.Bytes()
	}
	return files, nil
}

var markup = regexp.MustCompile("`[^`]+`|\\*[^*\\s][^*]*\\*")

// prose turns a text of teach.Content into HTML.
func prose(text string) template.HTML {
	marked := markup.ReplaceAllStringFunc(html.EscapeString(text), func(span string) string {
		inner := span[1 : len(span)-1]
		if span[0] == '`' {
			return "<code>" + inner + "</code>"
		}
		return "<em>" + inner + "</em>"
	})
	return template.HTML(strings.ReplaceAll(marked, "\n\n", "<br>"))
}

// layer is a part of Paxos with its properties, in the words of the page.
type layer struct {
	Name, Job  string
	Properties []teach.Property
}

// promises puts properties into the words of the page.
func promises(properties ...string) (all []teach.Property) {
	for _, p := range properties {
		short, promise := teach.Promise(p)
		all = append(all, teach.Property{Short: short, Promise: promise})
	}
	return all
}

func layers() []layer {
	of := func(name, job string, properties ...string) layer {
		return layer{Name: name, Job: job, Properties: promises(properties...)}
	}
	return []layer{
		of("Round-based register",
			"`read(k)` and `write(k, v)` ask a quorum of the copies in round k. They commit or abort.",
			sim.WriteCommit, sim.ReadCommit, sim.ReadWriteCommit, sim.ReadWriteAbort),
		of("Round-based consensus",
			"`propose(k, v)` reads in round k. It writes the value of the highest round that it found, "+
				"or v if it found none.",
			sim.ConsensusAgreement, sim.ConsensusValidity, sim.ConsensusTermination, sim.RoundOnce),
		of("Weak leader election", "`leader()` names the process that the failure detector Ω trusts.",
			sim.EventualLeadership),
		of("Total order broadcast",
			"The leader proposes a batch of messages in each instance. Deliveries follow their order.",
			sim.TotalOrder, sim.Validity, sim.ClientOrder, sim.Termination, sim.Agreement),
	}
}

// Algorithm is classic Paxos as the page states it.
func (p Printer) Algorithm() []scene.Line { return p.rulesOf("run=paxos&level=consensus") }

// rulesOf is the side panel of the run that a fragment opens.
func (p Printer) rulesOf(fragment string) []scene.Line {
	var d teach.Desk
	d.Handle(teach.Request{Op: "load", Text: fragment})
	return d.Handle(teach.Request{Op: "words", Text: string(p.Words)}).View.Algorithm.Lines
}
