package teachcmd

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/agnivade/levenshtein"

	"paxon/internal/text"
	"paxon/sim"
	"paxon/teach"
)

// Fragment returns the fragment that the page opens on. It is empty if the page may choose.
func (o *Options) Fragment(known []teach.Story) (string, error) {
	if len(o.Arguments) == 0 {
		return o.newRun()
	}
	argument := o.Arguments[0]
	fragment := teach.Restore(argument)
	switch info, err := os.Stat(argument); {
	case hasStory(known, argument): // A file of the same name is ./NAME.
		return "story=" + strings.ReplaceAll(url.QueryEscape(argument), "+", "%20"), nil
	case err == nil && info.IsDir():
		return o.folder(argument)
	case err == nil:
		return o.schedule(argument)
	case strings.HasPrefix(fragment, "story="):
		return fragment, o.checkStoryLink(fragment, known)
	case strings.HasPrefix(fragment, "run="):
		return fragment, o.checkRunLink(fragment)
	case strings.Contains(argument, "://"):
		return "", fmt.Errorf("the link %.80q: expected #run= or #story=; copy the whole link", argument)
	case errors.Is(err, os.ErrPermission):
		return "", err
	}
	return "", fmt.Errorf("there is no story or file %.200q: %s", argument, o.advice(argument, known))
}

// advice guesses the meaning of an unknown argument.
func (o *Options) advice(argument string, known []teach.Story) string {
	if _, err := o.library().Subject(argument); err == nil {
		return fmt.Sprintf("do you mean --variant %s?", argument)
	}
	advice, least := "paxon teach --list names the stories", 3
	for _, s := range known {
		if edits := levenshtein.ComputeDistance(strings.ToLower(argument), s.Name); edits < least {
			advice, least = fmt.Sprintf("do you mean %q?", s.Name), edits
		}
	}
	return advice
}

func (o *Options) checkStoryLink(fragment string, known []teach.Story) error {
	desk := teach.Desk{Library: o.library()}
	reply := desk.Handle(teach.Request{Op: "load", Text: fragment, Content: &teach.Content{Stories: known}})
	if reply.Notice != "" {
		return fmt.Errorf("%s; a story that is not built in needs --stories", reply.Notice)
	}
	return nil
}

// checkRunLink leaves the hash to the page, which shows the run with a warning if it differs.
func (o *Options) checkRunLink(fragment string) error {
	link, err := teach.ParseLink(fragment)
	if err != nil {
		return err
	}
	if _, err := o.library().Open(link.Schedule); err != nil && link.Cut {
		return fmt.Errorf("the link is incomplete: %w; copy the whole link again", err)
	} else if err != nil {
		return fmt.Errorf("the link: %w", err)
	}
	return nil
}

// folder returns the fragment of the schedule in the folder of a violation.
func (o *Options) folder(dir string) (string, error) {
	has := func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return !errors.Is(err, os.ErrNotExist)
	}
	switch {
	case has("story.md"):
		return "", fmt.Errorf("%s is the folder of a story: add it with --stories", dir)
	case has("schedule.json"):
		return o.schedule(filepath.Join(dir, "schedule.json"))
	case has("schedule.txt"):
		return "", fmt.Errorf("%s has the choices of a search: expected a schedule.json of paxon sim; "+
			"paxon draw --slides shows its minimal.ndjson step by step", dir)
	}
	return "", fmt.Errorf("%s has no schedule.json: expected the folder of a violation", dir)
}

// schedule returns the fragment of the run of a file, at its end.
func (o *Options) schedule(name string) (string, error) {
	file, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer file.Close() //nolint:errcheck // Nothing was written.
	s, err := sim.ReadSchedule(text.NewReader(file))
	if err != nil {
		return "", fmt.Errorf("%s: %w; the page plays a schedule.json, as paxon sim writes it", name, err)
	}
	run, err := o.library().Replay(s)
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	fragment := teach.Fragment(run.Link())
	if _, err := teach.ParseLink(fragment); err != nil { // It may be too long.
		return "", fmt.Errorf("%s: %w", name, err)
	}
	return fragment, nil
}
