package labcmd

import (
	"slices"
	"strings"

	"paxon/teach"
	"paxon/teach/labs"
)

// subject is what is graded. It tells an answer from a student's other work, which may lie beside it.
type subject struct {
	lab     string // Its name. It is empty if the submissions choose the lab.
	story   string // It is empty for a lab.
	variant string // That of the runs which answer the story, or else lab 6.
}

// labSubject is the lab of --lab, which may be empty. An unknown one is reported later.
func labSubject(flag string) subject {
	u := subject{variant: linkField(labs.Target, "run")}
	if l, err := numbered(flag); err == nil {
		u.lab = l.Name()
	}
	return u
}

// hasAnswer says whether the answer to some lab at a path is one to the subject.
func (u subject) hasAnswer(l labs.Lab, path string) bool {
	switch {
	case u.lab != "" && u.lab != l.Name():
		return false
	case l.Link == "":
		return u.story == ""
	}
	s, _ := readSubmission(path) // Its lab is known, so it can be read.
	links := teach.SplitLinks(s.schedule)
	if len(links) == 0 {
		return u.story == "" // Lab 6 also takes a schedule.
	}
	return slices.ContainsFunc(links, u.hasLink)
}

// hasLink says whether a link is meant for the subject. That of a run alone names no story, and a run for
// lab 6 may have begun in one.
func (u subject) hasLink(link string) bool {
	story := linkField(link, "story")
	if story == u.story {
		return true
	}
	return (story == "" || u.story == "") && linkField(link, "run") == u.variant
}

// linkField is the value of a key, also in a link that is cut short or mistyped.
func linkField(link, key string) string {
	for field := range strings.SplitSeq(teach.Restore(link), "&") {
		if value, has := strings.CutPrefix(field, key+"="); has {
			return value
		}
	}
	return ""
}
