package machinetest

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	diagrams "paxon/draw"
	"paxon/sim"
)

// programFact begins the facts of a trace that tell of the program.
const programFact = "program: "

// ofProgram returns the events that matter to a program, up to the violation. Among the messages, these are
// the images.
func ofProgram(trace []sim.TraceEvent) (events []sim.TraceEvent) {
	for _, e := range trace {
		switch text, told := strings.CutPrefix(e.Text, programFact); e.Event {
		case "violation":
			return append(events, e)
		case "fact":
			if e.Text = text; told || strings.HasPrefix(text, sim.Operator) {
				events = append(events, e)
			}
		case "send", "receive", "lost":
			if strings.Contains(text, "IMAGE(") && strings.Contains(text, "ok=true") {
				e.Text = "IMAGE"
				events = append(events, e)
			}
		case "start", "crash", "link", "leader", "pause", "resume":
			events = append(events, e)
		}
	}
	return events
}

// story tells a trace. The links that change at one time share a line, and so do the processes that apply
// one command in a row.
func story(trace []sim.TraceEvent) (lines []string) {
	var last sim.TraceEvent
	for _, e := range ofProgram(trace) {
		var text string
		switch link := fmt.Sprintf("%v→%v", e.From, e.To); {
		case e.Event == "fact" && e.Text == last.Text && strings.HasPrefix(e.Text, "applies "):
			line := &lines[len(lines)-1]
			at := strings.Index(*line, " appl")
			*line = fmt.Sprintf("%s %v apply%s", (*line)[:at], e.Process, e.Text[len("applies"):])
			continue
		case e.Event == "fact":
			text = fmt.Sprintf("%v %s", e.Process, strings.TrimPrefix(e.Text, sim.Operator))
		case e.Event == "crash":
			text = fmt.Sprintf("%v crashes", e.Process)
		case e.Event == "start" && e.Incarnation > 1:
			text = fmt.Sprintf("%v restarts", e.Process)
		case e.Event == "start" && e.Process > founders:
			text = fmt.Sprintf("%v joins", e.Process)
		case e.Event != "link":
			continue
		case last.Event == "link" && last.Reason == e.Reason && last.Nanoseconds == e.Nanoseconds:
			lines[len(lines)-1] += " " + link
			continue
		default:
			text = fmt.Sprintf("links are %s: %s", e.Reason, link)
		}
		last = e
		lines = append(lines, fmt.Sprintf("%5.1f ms  %s", 1e3*time.Duration(e.Nanoseconds).Seconds(), text))
	}
	return lines
}

// The files of a folder.
const (
	readmeFile  = "README.txt"
	traceFile   = "minimal.ndjson"
	diagramFile = "minimal.svg"
)

// Report leaves the folder of a test's failure in a directory, and returns the message for that test.
func (f *Failure) Report(test, parent string) string {
	if f.Mistake == ShowsNothing || f.Mistake == HidesDurable { // No run has failed.
		return f.Error()
	}
	levels := strings.Split(test, "/")
	for i, name := range levels {
		levels[i] = "^" + strings.ReplaceAll(regexp.QuoteMeta(name), "'", ".") + "$"
	}
	replay := fmt.Sprintf("\nReplay:  %s=%d go test -run '%s'\n",
		seedVariable, f.Seed, strings.Join(levels, "/"))
	if f.trace == nil {
		return f.Error() + replay
	}
	name := regexp.MustCompile(`[^\pL\pN_.]+`).ReplaceAllString(test, "-")
	diagram, err := f.leave(filepath.Join(parent, fmt.Sprintf("violation-%s-%d", name, f.Seed)), replay)
	if err != nil {
		return fmt.Sprintf("%v%sThere is no diagram: %v", f, replay, err)
	}
	return fmt.Sprintf("%v%sDiagram: %s", f, replay, diagram)
}

// leave writes the folder, in the place of that of an earlier replay. It returns the path of the diagram.
func (f *Failure) leave(dir, replay string) (diagram string, err error) {
	options := diagrams.DefaultOptions()
	options.Title = fmt.Sprintf("seed %d: %s", f.Seed, f.Mistake)
	options.Width, options.Height = diagrams.ProjectorWidth, 0 // One page.
	pages, err := diagrams.Pages(func(yield func(sim.TraceEvent, error) bool) {
		for _, e := range ofProgram(f.trace) {
			if !yield(e, nil) {
				return
			}
		}
	}, options)
	if err != nil {
		return "", err
	}
	var lines bytes.Buffer
	trace := sim.NewTrace(&lines)
	for _, e := range f.trace {
		trace.Event(time.Duration(e.Nanoseconds), e)
	}
	readme := f.text(len(f.Story)) + replay + fmt.Sprintf("\n%s draws this run.\n%s has all its events, "+
		"with the messages of the protocol: paxon draw %[2]s\n", diagramFile, traceFile)
	if dir, err = filepath.Abs(dir); err != nil {
		return "", err
	}
	if err := errors.Join(trace.Err(), os.MkdirAll(dir, 0o755)); err != nil {
		return "", err
	}
	diagram = filepath.Join(dir, diagramFile)
	return diagram, errors.Join(
		os.WriteFile(filepath.Join(dir, readmeFile), []byte(readme), 0o644),
		os.WriteFile(filepath.Join(dir, traceFile), lines.Bytes(), 0o644),
		os.WriteFile(diagram, pages[0], 0o644),
	)
}
