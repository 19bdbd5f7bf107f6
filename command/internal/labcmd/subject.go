package labcmd

import (
	"cmp"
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

// othersAt names the labs or stories that the answer to a lab at a path is meant for. It returns nil if the
// subject is among them, or if the lab is nil.
func (u subject) othersAt(path string, l *labs.Lab) (names []string) {
	if l == nil {
		return nil
	}
	var links []string
	if l.Link != "" {
		s, _ := readSubmission(path) // Its lab is known, so it can be read.
		links = teach.SplitLinks(s.schedule)
	}
	isGradedLab := u.lab == "" || u.lab == l.Name()
	fits := len(links) == 0 && u.story == "" || slices.ContainsFunc(links, u.hasLink)
	switch {
	case isGradedLab && fits:
		return nil
	case len(links) == 0:
		return []string{l.Name()}
	}
	for _, link := range links {
		names = append(names, cmp.Or(linkField(link, "story"), l.Name()))
	}
	return names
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

// isAnswer says whether a place answers the graded lab or story.
func (p *place) isAnswer() bool { return p.lab != nil && !p.isOther() }

// isOther says whether a place answers only other labs or stories.
func (p *place) isOther() bool { return len(p.others) > 0 }

// repeatsOtherWork says whether several entries answer the same other lab or story. That shows a class even
// if hardly anybody has answered the graded one. Two may be a student's answer and a copy of it.
func (p *place) repeatsOtherWork() bool {
	const several = 3
	entries := map[string]map[*place]bool{}
	for _, entry := range p.inside {
		for _, q := range entry.all((*place).isOther) {
			for _, name := range q.others {
				if entries[name] == nil {
					entries[name] = map[*place]bool{}
				}
				entries[name][entry] = true
				if len(entries[name]) == several {
					return true
				}
			}
		}
	}
	return false
}

// mayAnswer says whether a place has an answer to the graded lab or story, or might have one.
func (p *place) mayAnswer() bool {
	return p.isAnswer() || p.err != nil || slices.ContainsFunc(p.inside, (*place).mayAnswer)
}
