package labs

import (
	"embed"
	"fmt"
	"go/format"
	"strings"

	"paxon/teach"
)

// Lab is a lab. The one that has a Link needs no code.
type Lab struct {
	teach.Lab
	// File is the file that the learner edits.
	File string

	// exports are the functions of the learner's package, as the lab's function in package judge takes them.
	exports []string
}

// Target is the run that the adversary of lab 6 begins with.
const Target = "run=broken/promise-lost&level=consensus"

// All lists the labs in the order of their numbers, from 1.
func All() []Lab {
	var all []Lab
	add := func(title, text, file string, exports ...string) {
		l := Lab{teach.Lab{Number: len(all) + 1, Title: title, Text: text}, file, exports}
		if len(exports) == 0 {
			l.Link = Target
		}
		all = append(all, l)
	}
	add("The first register", "Answer READ and WRITE at a copy in memory.", "copy.go", "New")
	add("It comes back", "Make the copy survive crashes.", "copy.go", "New")
	add("Consensus in 12 lines", "Decide a value with one read and one write.", "propose.go", "Propose")
	add("What arrives at last", "Deliver each message once over a lossy link.", "link.go", "New")
	add("Whom to trust", "Find a correct leader by heartbeats.", "omega.go", "New", "Elect")
	add("Be the adversary", "Get two values decided in few interventions.", "link.txt")
	add("Kill it", "Write a test that finds five broken registers.", "kill.go", "Test")
	add("Quorums of your own", "Let two of five processes commit safely.", "quorums.go", "Enough")
	add("A season of your own", "Spare one process until another fails.", "season.go", "Season")
	return all
}

// Listed lists the labs for the page.
func Listed() (listed []teach.Lab) {
	for _, l := range All() {
		listed = append(listed, l.Lab)
	}
	return listed
}

// Package is the name of the learner's package, and the path of its module.
func (l Lab) Package() string { return fmt.Sprint("lab", l.Number) }

// Exam is the Go expression that makes the lab's judge.Exam from the learner's package of a name.
func (l Lab) Exam(pkg string) string {
	return fmt.Sprintf("judge.Lab%d(%s.%s)", l.Number, pkg, strings.Join(l.exports, ", "+pkg+"."))
}

// String is the heading of the lab.
func (l Lab) String() string { return fmt.Sprintf("Lab %d: %s", l.Number, l.Title) }

//go:embed tasks
var tasks embed.FS

// Files returns the files that a learner begins with, by name, without go.mod and go.sum.
func (l Lab) Files() (map[string][]byte, error) {
	dir := "tasks/" + l.Package() + "/"
	task, err := tasks.ReadFile(dir + "task.md")
	if err != nil {
		return nil, err
	}
	task = fmt.Appendf(nil, "# %v\n\n%s", l, task)
	if l.Link != "" {
		return map[string][]byte{"README.md": task, l.File: []byte("#" + l.Link + "\n")}, nil
	}
	check, err := tasks.ReadFile("tasks/check.md")
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{"README.md": fmt.Appendf(task, "\n%s", check)}
	for _, name := range []string{l.File, strings.TrimSuffix(l.File, ".go") + "_test.go"} {
		source, err := tasks.ReadFile(dir + name + ".txt")
		if err == nil {
			files[name], err = format.Source(source) // A release has other import paths.
		}
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}
