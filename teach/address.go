package teach

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"paxon/sim"
)

// visit opens a fragment. A link that is doubtful opens as far as it can, with an error.
func (d *Desk) visit(fragment string, attempts ...string) error {
	if len(fragment) <= mostLinkBytes && Restore(fragment) == "" {
		if d.content.Verdict != nil {
			return d.judge(d.content.Verdict)
		}
		fragment = cmp.Or(d.content.Start, firstRun)
	}
	link, err := ParseLink(fragment)
	if err != nil {
		return err
	}
	if link.Story == "" {
		return d.replace(d.Library.checked(link))
	}
	s := d.storyNamed(link.Story)
	if s.Name == "" {
		return fmt.Errorf("this page has no story %.40q: choose one under Stories", link.Story)
	}
	if err := d.tell(s, s.stepOf(link)-1); err != nil {
		return err
	}
	if link.Schedule.Variant == "" || !d.story.atTask() {
		d.recall(attempts)
	}
	return d.resume(link)
}

// recall brings back the first of some attempts that belongs to the story, and stays at the present step.
func (d *Desk) recall(attempts []string) {
	step := d.story.step
	for _, fragment := range attempts {
		if link, err := ParseLink(fragment); err == nil && link.Story == d.story.Name {
			d.turnTo(len(d.story.scenes))
			_ = d.resume(link) // The student has not asked for it, so it opens as far as it can.
			d.turnTo(step)
			return
		}
	}
}

// Link is that of a step, from 1. The task follows the last step, and 0 names the story alone.
func (s Story) Link(step int) Link { return s.placed(*usualLink(), step) }

// placed puts a link at a step, from 1.
func (s Story) placed(link Link, step int) Link {
	link.Story, link.Step = s.Name, step
	if link.Schedule.Variant != "" || len(s.Earlier) > 0 && step > 1 {
		link.Of = len(s.Steps) + 1
	}
	return link
}

// stepOf is the step that a link means, from 1. A teacher may have added or removed steps since.
func (s Story) stepOf(link Link) int {
	switch {
	case link.Step < link.Of:
		return min(link.Step, len(s.Steps))
	case link.Of > 0:
		return len(s.Steps) + 1
	case link.Step < 1 || len(s.Earlier) == 0:
		return link.Step
	}
	return s.Earlier[min(link.Step, len(s.Earlier))-1]
}

// storyNamed finds the story with the longest name that only punctuation follows. It is zero if none fits.
func (d *Desk) storyNamed(text string) Story {
	var found Story
	for _, s := range d.content.Stories {
		rest, has := strings.CutPrefix(text, s.Name)
		if has && strings.Trim(rest, punctuation) == "" && len(s.Name) > len(found.Name) {
			found = s
		}
	}
	return found
}

// resume goes on from the step of a story to the event or the run that a link adds. As for a grader, only the
// run in a link of the task is the student's.
func (d *Desk) resume(link Link) error {
	if link.Schedule.Variant == "" {
		if scene := d.scene(); scene != nil && link.At > 0 {
			d.run.Seek(max(scene.From, min(link.At, scene.To)))
		}
		return nil
	}
	r, err := d.Library.checked(link)
	if r == nil {
		return err
	}
	if d.story.atTask() {
		r.name, r.author = attemptBranch, byStudent
		d.branches = slices.DeleteFunc(d.branches, func(b *Run) bool { return b == d.attempt })
	}
	d.show(r)
	return err
}

// link is the fragment of the screen, or of its run alone. At a task, the screen's fragment has the attempt,
// also while a solution or a run of the story is shown.
func (d *Desk) link(ofRun bool) string {
	t := d.story
	switch {
	case !ofRun && d.run == d.judged && d.run.At() == d.run.noted:
		return ""
	case ofRun || t == nil:
		return Fragment(d.run.Link())
	}
	link := *usualLink()
	switch scene := d.scene(); {
	case t.atTask():
		return cmp.Or(d.own(), Fragment(t.Link(t.step+1)))
	case d.run.author == bySolution:
	case scene == nil:
		link = d.run.Link()
	case d.run.At() < scene.To:
		link.At = d.run.At()
	}
	return Fragment(t.placed(link, t.step+1))
}

// own is the fragment of the task with the student's attempt. It is empty until something has happened in
// one. Whatever earns points or a tick, or is stored as the student's work, comes from here.
func (d *Desk) own() string {
	if d.attempt == nil || !d.tried() {
		return ""
	}
	return Fragment(d.story.placed(d.attempt.Link(), len(d.story.scenes)+1))
}

// attemptBranch names the run on which a learner begins a task.
const attemptBranch = "your attempt"

// solutionBranch names the run of a task's solution.
const solutionBranch = "a solution"

// linked opens the run of a fragment, as checked does.
func (l Library) linked(fragment string) (*Run, error) {
	link, err := ParseLink(fragment)
	if err != nil {
		return nil, err
	}
	return l.checked(link)
}

// checked opens the run of a link. If the link is incomplete, or runs differently than it says, checked
// returns the run and an error.
func (l Library) checked(link Link) (*Run, error) {
	r, err := l.Follow(link)
	switch {
	case link.Cut:
		return r, errCut
	case err == nil && !strings.HasPrefix(r.Hash(), link.Hash):
		return r, errors.New("this run differs from the one that was shared: the link is incomplete, " +
			"was changed, or comes from another version of the code")
	}
	return r, err
}

// invalid says why a schedule is not valid, with its limits as a link names them.
func invalid(s sim.Schedule) error {
	text := strings.TrimPrefix(s.Valid().Error(), "schedule: ")
	if _, expected, _ := strings.Cut(text, ": expected"); strings.HasPrefix(text, "limits") {
		own := usualLink()
		own.Schedule.Limits = s.Limits
		return fmt.Errorf("the run has %s: expected%s", Fragment(*own), expected)
	}
	return errors.New("the run has " + text)
}
