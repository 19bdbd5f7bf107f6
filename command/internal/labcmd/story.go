package labcmd

import (
	"fmt"
	"slices"

	"paxon/command/internal/cli"
	"paxon/teach"
	"paxon/teach/labs/judge"
	"paxon/teach/stories"
)

// storyOf finds the story of --story.
func storyOf(name string) (*teach.Story, error) {
	all, err := stories.All()
	if err != nil {
		return nil, err
	}
	n := slices.IndexFunc(all, func(s teach.Story) bool { return s.Name == name })
	switch {
	case n < 0:
		return nil, cli.Usagef("--story %.40q: expected one that paxon teach --list prints", name)
	case len(all[n].Task.Goals) == 0:
		return nil, cli.Usagef("--story %s: its task has no goals: expected one with goals", name)
	}
	return &all[n], nil
}

// storySubject is the task of a story.
func storySubject(s teach.Story) (subject, error) {
	scenes, err := teach.Library{}.Stage(s)
	if err != nil {
		return subject{}, err
	}
	run := teach.Fragment(scenes[s.Task.From].Run.Link())
	return subject{story: s.Name, variant: linkField(run, "run")}, nil
}

// storyMark grades the links of a submission. A solved task has all points.
func (g *grading) storyMark(s submission) (m judge.Mark, note string) {
	m = judge.Mark{Name: g.story.Name, Most: 100}
	if err := g.solves(s.schedule); err != nil {
		return m, fmt.Sprintf("Not solved: %v.", err)
	}
	m.Points = m.Most
	return m, ""
}

// solves returns nil if a link in a text solves the task. A homework may have several tasks, and several
// attempts at each. The error is that of the last attempt.
func (g *grading) solves(text string) error {
	const mostAttempts = 50
	err := g.replay(text) // The first run counts, whichever story it names.
	if err == nil {
		return nil
	}
	attempts := slices.DeleteFunc(teach.SplitLinks(text), func(link string) bool {
		return linkField(link, "run") == "" || !g.subject.hasLink(link)
	})
	if len(attempts) > mostAttempts {
		return fmt.Errorf("%d links of this task: expected at most %d", len(attempts), mostAttempts)
	}
	for _, link := range attempts {
		err = g.replay(link)
		if err == nil {
			return nil
		}
	}
	return err
}

func (g *grading) replay(text string) error {
	link, err := teach.ParseLink(text)
	if err != nil {
		return err
	}
	err = teach.Library{}.Solves(link, *g.story)
	if err != nil && !link.Cut && link.Story != "" && link.Story != g.story.Name {
		return fmt.Errorf("a link of the story %.40q: expected one of %s", link.Story, g.story.Name)
	}
	return err
}
