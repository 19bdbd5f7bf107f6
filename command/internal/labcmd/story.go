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

// storyMark grades the link of a story's task. A solved one has all points.
func (g *grading) storyMark(s submission) (m judge.Mark, note string) {
	m = judge.Mark{Name: g.story.Name, Most: 100}
	if err := g.solves(s); err != nil {
		return m, fmt.Sprintf("Not solved: %v.", err)
	}
	m.Points = m.Most
	return m, ""
}

func (g *grading) solves(s submission) error {
	const mostEvents = 10_000 // The replay has no limit of time or of memory but this.
	link, err := teach.ParseLink(s.schedule)
	if err != nil {
		return err
	}
	if events := max(link.Schedule.Events, link.At); events > mostEvents {
		return fmt.Errorf("a run of %d events: expected at most %d", events, mostEvents)
	}
	return teach.Library{}.Solves(link, *g.story)
}
