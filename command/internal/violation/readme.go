package violation

import (
	"cmp"
	"fmt"
	"strings"
	"unicode/utf8"

	"paxon/sim"
	"paxon/sim/shrink"
	"paxon/sim/tell"
	"paxon/teach"
)

// story is what the README tells.
type story struct {
	Case
	Violation *sim.Violation // Of the run that was found.
	Schedule  sim.Schedule
	Report    shrink.Report
	sound     error          // Not nil if the schedule shows nothing.
	images    []string       // The names of their files.
	last      *sim.Violation // That the schedule ends in, nil if it shows nothing.
	why       string         // How it comes to that.
	other     bool           // The schedule is of another run, which is plainer.
}

// text is the README.
func (r *story) text() string {
	var b strings.Builder
	s := r.Schedule
	fmt.Fprintf(&b, "%s does not hold.\n\n    %s\n\n", s.Property, tell.Pretty(s.Detail))
	if r.last != nil && r.last.Detail != s.Detail {
		fmt.Fprintf(&b, "So %s does not hold either.\n\n    %s\n\n",
			r.last.Property, tell.Pretty(r.last.Detail))
	}
	calls(&b, cmp.Or(r.last, r.Violation))
	if r.why != "" {
		fmt.Fprintf(&b, "%s\n\n", wrapped(r.why))
	}
	fmt.Fprintf(&b, "This is variant %s with %d processes.\n", r.Run.Variant.Name, s.Processes)
	if s.Spares > 0 {
		fmt.Fprintf(&b, "Edits may add %d more.\n", s.Spares)
	}
	if r.Broken != "" {
		fmt.Fprintf(&b, "It is broken on purpose: %s.\n", r.Broken)
	}
	b.WriteString("\n")
	if r.sound == nil {
		r.enough(&b)
	}
	r.found(&b)
	contents(&b, [][2]string{
		{scheduleFile, "these interventions, one a line; it can be edited"},
		{minimalTrace, "the trace of their run"},
		{r.pages(), "its diagram"},
		{testFile, "a test that plays them"},
		{runTrace, "the trace of the run that was found"},
	})
	by := finder{r.Program, r.Run.Variant.Name}
	by.commands(&b, "sim --replay "+scheduleFile)
	if max(s.Processes, s.Disks) <= teach.MostProcesses && !s.Edited() {
		fmt.Fprintf(&b, "\nStep by step in a browser:\n\n    %s teach %s\n", by.name(), scheduleFile)
	}
	fmt.Fprintf(&b, "\nAnywhere:\n\n    %s\n", r.Command)
	by.asTest(&b)
	return b.String()
}

// calls shows the stack of a violation that is a panic.
func calls(b *strings.Builder, v *sim.Violation) {
	if v.Stack == "" {
		return
	}
	b.WriteString("The calls that led to the panic, the last one first:\n\n")
	for line := range strings.Lines(v.Stack) {
		b.WriteString("    " + line)
	}
	b.WriteString("\n")
}

// contents tells of each file of the folder what it is.
func contents(b *strings.Builder, files [][2]string) {
	b.WriteString("What is here:\n\n")
	for _, file := range files {
		fmt.Fprintf(b, "    %-17s %s\n", file[0], file[1])
	}
}

// found tells what the run has shown that was found: the program has reported that violation.
func (r *story) found(b *strings.Builder) {
	fmt.Fprintf(b, "The run of seed %d, in which this was found, first violated after %v:\n\n    %s: %s\n\n",
		r.Seed, r.Violation.At, r.Violation.Property, tell.Pretty(r.Violation.Detail))
	switch {
	case r.sound != nil:
		fmt.Fprintf(b, "It could not be made shorter: %v.\nOnly its seed shows it.\n\n", r.sound)
	case r.other:
		b.WriteString("The interventions above are of another run, which shows the harm more plainly.\n\n")
	}
}

// wrapped breaks a text into lines.
func wrapped(text string) string {
	const most = 100
	var b strings.Builder
	width := 0
	for word := range strings.FieldsSeq(text) {
		length := utf8.RuneCountInString(word)
		switch {
		case width == 0:
		case width+1+length > most:
			b.WriteString("\n")
			width = 0
		default:
			b.WriteString(" ")
			width++
		}
		b.WriteString(word)
		width += length
	}
	return b.String()
}

// enough tells which interventions are enough.
func (r *story) enough(b *strings.Builder) {
	s := r.Schedule
	fmt.Fprintf(b, "Of the %d interventions in a run %s, with faults for %v:\n\n",
		r.Report.Before, these(r.Report.After), s.Duration)
	for _, i := range s.Interventions {
		fmt.Fprintf(b, "    %s\n", tell.Pretty(i.String()))
	}
	fmt.Fprintf(b, "\nWithout them processes start at once, and a message or an operation on a disk "+
		"takes %v.\n", sim.Calm)
	for i, l := range s.Lines {
		fmt.Fprintf(b, "The line of p%d carries %d bytes a second up, and %d down.\n", i+1, l.Up, l.Down)
	}
	if r.Report.Complete {
		fmt.Fprintf(b, "None of them can be removed: %d runs were tried.\n\n", r.Report.Plays)
	} else {
		fmt.Fprintf(b, "Perhaps fewer would do: only %d runs were tried.\n\n", r.Report.Plays)
	}
}

// pages names the files of the diagram.
func (r *story) pages() string {
	if len(r.images) < 2 {
		return strings.Join(r.images, "")
	}
	return r.images[0] + " to " + r.images[len(r.images)-1]
}

func these(n int) string {
	if n == 1 {
		return "this one is enough"
	}
	return fmt.Sprintf("these %d are enough", n)
}

// test is a Go test that plays the schedule.
func (r *story) test() string {
	comment := "TestSchedule fails as long as this can happen: " + r.Schedule.Property + " falls."
	check := "Holds"
	if r.Broken != "" {
		comment = "TestSchedule shows that " + r.Schedule.Property +
			" falls in a variant that is\n// broken on purpose."
		check = "Falls"
	}
	return finder{r.Program, r.Run.Variant.Name}.test(comment, "paxon/sim/replay", check, scheduleFile)
}
