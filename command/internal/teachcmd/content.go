package teachcmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"paxon/command/internal/cli"
	"paxon/teach"
	"paxon/teach/labs"
	"paxon/teach/stories"
)

// content gathers the stories, the lectures and the labs.
func (o *Options) content() (teach.Content, error) {
	all, err := stories.All()
	if err != nil {
		return teach.Content{}, err
	}
	own, err := o.ownStories()
	if err != nil {
		return teach.Content{}, err
	}
	replaced := func(s teach.Story) bool { return hasStory(own, s.Name) }
	all = slices.Concat(own, slices.DeleteFunc(all, replaced))
	c := teach.Content{Stories: all, Groups: stories.Groups(all), Labs: labs.Listed()}
	if c.Lectures, err = stories.Lectures(all); err != nil {
		return c, err
	}
	name := cmp.Or(o.Lecture, stories.MainLecture)
	main := slices.IndexFunc(c.Lectures, func(l teach.Lecture) bool { return l.Name == name })
	if file, err := os.Stat(o.Lecture); main < 0 || err == nil && !file.IsDir() {
		own, err := o.lecture(all)
		if err != nil {
			return c, err
		}
		own.Name = "own"
		c.Lectures, main = []teach.Lecture{own}, 0
	}
	c.Lecture = &c.Lectures[main]
	return c, nil
}

func hasStory(all []teach.Story, name string) bool {
	return slices.ContainsFunc(all, func(s teach.Story) bool { return s.Name == name })
}

// ownStories reads and plays the stories of --stories.
func (o *Options) ownStories() (own []teach.Story, _ error) {
	for _, dir := range o.Stories {
		if err := cli.CheckDirectory("stories", dir); err != nil {
			return nil, err
		}
		read, err := stories.Read(os.DirFS(dir))
		for _, s := range read {
			if hasStory(own, s.Name) {
				return nil, cli.Usagef("--stories %s: a second story %s: expected unique names", dir, s.Name)
			}
			own, err = append(own, s), errors.Join(err, o.library().Check(s))
		}
		if err != nil {
			return nil, cli.Usagef("--stories %s: %w", dir, err)
		}
	}
	return own, nil
}

func (o *Options) lecture(known []teach.Story) (l teach.Lecture, _ error) {
	file, err := os.Open(o.Lecture)
	if err != nil {
		return l, cli.Usagef(
			"--lecture: %w: expected a YAML file, or 45, 90, week-1, week-2 or caspaxos", err)
	}
	defer file.Close() //nolint:errcheck // Nothing was written.

	data, err := io.ReadAll(io.LimitReader(file, stories.MostBytes)) // ReadLecture has a lower limit.
	if err == nil {
		l, err = stories.ReadLecture(o.Lecture, data, known)
	}
	if err != nil {
		return l, cli.Usagef("--lecture: %w", err)
	}
	return l, nil
}

// list prints the names and titles of stories, by group.
func list(out io.Writer, all []teach.Story) error {
	width := 0
	for _, s := range all {
		width = max(width, utf8.RuneCountInString(s.Name))
	}
	var b strings.Builder
	for n, s := range all {
		if n == 0 || s.Group != all[n-1].Group {
			fmt.Fprintf(&b, "\n%s:\n", s.Group)
		}
		fmt.Fprintf(&b, "  %-*s  %s\n", width, s.Name, s.Title)
	}
	_, err := io.WriteString(out, strings.TrimPrefix(b.String(), "\n"))
	return err
}
