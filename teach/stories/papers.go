package stories

import (
	"bytes"
	"embed"
	"fmt"
	"html"
	"html/template"
	"regexp"
	"slices"
	"strings"

	"paxon/sim"
	"paxon/teach"
)

//go:embed papers/*.html
var templates embed.FS

// paper is the data of both templates.
type paper struct {
	Title    string
	Minutes  int
	Layers   []layer
	Chapters []chapter
}

// chapter is a part of a lecture with its story.
type chapter struct {
	teach.Story
	Notes      string
	Begin, End int          // In minutes.
	Opening    []teach.Step // The steps before the first question.
	Asked      []figure     // The run at that question.
	Runs       []figure     // Each run at its end.
}

// Papers makes handout.html for the students and notes.html for the teacher. Both cover the stories of the
// lecture, which must be among the known ones. They need no other file, and link to index.html.
func Papers(library teach.Library, l teach.Lecture, known []teach.Story) (map[string][]byte, error) {
	p := paper{Title: l.Title, Layers: layers()}
	for _, part := range l.Parts {
		s, err := named(part.Story, known)
		if err != nil {
			return nil, fmt.Errorf("the lecture has %w", err)
		}
		scenes, err := library.Stage(s)
		if err != nil {
			return nil, err
		}
		c := chapter{Story: s, Notes: part.Notes, Begin: p.Minutes, End: p.Minutes + part.Minutes}
		c.Runs = wholeRuns(scenes)
		c.Opening, c.Asked = s.Steps, c.Runs
		asks := func(step teach.Step) bool { return len(step.Answers) > 0 }
		if n := slices.IndexFunc(s.Steps, asks); n >= 0 {
			c.Opening, c.Asked = s.Steps[:n], figures(scenes, n)
		}
		p.Chapters, p.Minutes = append(p.Chapters, c), c.End
	}
	return p.render()
}

func (p paper) render() (map[string][]byte, error) {
	t, err := template.New("").Funcs(template.FuncMap{
		"prose":   prose,
		"ordinal": func(index int) int { return index + 1 },
		"clock":   func(minutes int) string { return fmt.Sprintf("%d:%02d", minutes/60, minutes%60) },
	}).ParseFS(templates, "papers/*.html")
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, name := range []string{"handout.html", "notes.html"} {
		var out bytes.Buffer
		if err := t.ExecuteTemplate(&out, name, p); err != nil {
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

func layers() []layer {
	of := func(name, job string, properties ...string) layer {
		l := layer{Name: name, Job: job}
		for _, p := range properties {
			short, promise := teach.Promise(p)
			l.Properties = append(l.Properties, teach.Property{Short: short, Promise: promise})
		}
		return l
	}
	return []layer{
		of("Round-based register",
			"`read(k)` and `write(k, v)` ask a majority of the copies in round k. They commit or abort.",
			sim.WriteCommit, sim.ReadCommit, sim.ReadWriteCommit, sim.ReadWriteAbort),
		of("Round-based consensus",
			"`propose(k, v)` reads in round k. It writes the value that it found, or v if it found none.",
			sim.ConsensusAgreement, sim.ConsensusValidity, sim.ConsensusTermination, sim.RoundOnce),
		of("Weak leader election", "`leader()` names the process that the failure detector Ω trusts.",
			sim.EventualLeadership),
		of("Total order broadcast",
			"The leader proposes batches of messages in instances L1, L2, … Deliveries follow that order.",
			sim.TotalOrder, sim.Validity, sim.ClientOrder, sim.Termination, sim.Agreement),
	}
}
