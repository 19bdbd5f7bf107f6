package teach

import (
	"cmp"
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
)

// telling is a story on a desk.
type telling struct {
	Story
	scenes []Scene
	step   int // The task is the one after the last.
}

// Telling is the present step of a story, in the words of the page.
type Telling struct {
	Name    string   `json:"name"`
	Title   string   `json:"title"`
	Step    int      `json:"step"`  // From 1.
	Steps   int      `json:"steps"` // With the task.
	Heading string   `json:"heading,omitempty"`
	Text    string   `json:"text"`
	Notes   string   `json:"notes,omitempty"`
	Answers []Answer `json:"answers,omitempty"`
	Away    bool     `json:"away,omitempty"` // The teacher has broken off.
	// Solvable says that the step is a task with a solution, and Solved that the run has reached its goals.
	Solvable bool `json:"solvable,omitempty"`
	Solved   bool `json:"solved,omitempty"`
	// Earned says that the link of the screen solves the task. It differs from Solved only while a run is
	// shown that is not the learner's own.
	Earned bool `json:"earned,omitempty"`
	// Attempt is the fragment of the task with the student's own run, at any step. It is empty if there is
	// none. Borrowed says that the task shows another run.
	Attempt  string `json:"attempt,omitempty"`
	Borrowed bool   `json:"borrowed,omitempty"`
	// Lost says why the run can no longer solve the task.
	Lost string `json:"lost,omitempty"`

	Goals []scene.Goal `json:"goals,omitempty"`
	Hints []string     `json:"hints,omitempty"`
	Needs []string     `json:"needs,omitempty"` // As in Task.
	// Solving says that the run is the solution, and How tells it.
	Solving bool   `json:"solving,omitempty"`
	How     string `json:"how,omitempty"`
}

// tell opens a story at a step, from 0.
func (d *Desk) tell(s Story, step int) error {
	scenes, err := d.Library.Stage(s)
	if err != nil {
		return err
	}
	d.clear()
	d.story = &telling{Story: s, scenes: scenes}
	d.turnTo(step)
	return nil
}

// turnTo shows a step of the story. The task goes on with the attempt, if one has begun.
func (d *Desk) turnTo(step int) {
	t := d.story
	t.step = max(0, min(step, len(t.scenes)))
	d.branches = slices.DeleteFunc(d.branches, func(r *Run) bool { return r == d.attempt && !d.tried() })
	for _, scene := range t.scenes[:min(t.step+1, len(t.scenes))] {
		d.show(scene.Run)
	}
	if t.atTask() {
		if !slices.Contains(d.branches, d.attempt) {
			d.branches = slices.DeleteFunc(d.branches, func(r *Run) bool { return r.name == attemptBranch })
			d.attempt = t.Task.attempt(t.scenes)
		}
		d.style.unfolded = d.attempt.style.unfolded
		d.show(d.attempt)
		return
	}
	d.style.unfolded = t.scenes[t.step].unfolded
	d.run.restyle(d.style)
	d.run.Seek(t.scenes[t.step].To)
}

// tried says whether anything has happened in the attempt at the task.
func (d *Desk) tried() bool {
	t := d.story
	return d.attempt.seen() > t.scenes[t.Task.From].To || t.Task.foreign(t.scenes, d.attempt)
}

func (t *telling) atTask() bool { return t != nil && t.step == len(t.scenes) }

// owns says whether a run is one of the story's, which must stay as it is.
func (t *telling) owns(r *Run) bool {
	return t != nil && slices.ContainsFunc(t.scenes, func(s Scene) bool { return s.Run == r })
}

// scene is the present one if the desk shows its run, and nil otherwise.
func (d *Desk) scene() *Scene {
	if t := d.story; t != nil && !t.atTask() && t.scenes[t.step].Run == d.run {
		return &t.scenes[t.step]
	}
	return nil
}

// turn goes to the next sentence, or to the one before. It first completes the present one, or returns to it.
func (d *Desk) turn(by int) {
	t, scene := d.story, d.scene()
	switch {
	case t.atTask() && by > 0:
	case !t.atTask() && (scene == nil || by > 0 && d.run.At() < scene.To):
		d.turnTo(t.step)
	default:
		d.turnTo(t.step + by)
	}
}

// nextInStory goes one column on. At the end of a step, the next sentence comes with it.
func (d *Desk) nextInStory() {
	if d.run.At() >= d.scene().To {
		if d.turn(1); d.scene() == nil || d.scene().jumps {
			return
		}
		d.run.Seek(d.scene().From)
	}
	if to := d.scene().To; d.run.At() < to && (!d.run.Next() || d.run.At() > to) {
		d.run.Seek(to)
	}
}

// backInStory undoes nextInStory.
func (d *Desk) backInStory() {
	if d.run.Back(); (d.scene().jumps || d.run.At() <= d.scene().From) && d.story.step > 0 {
		d.turn(-1)
	}
}

// catchUp makes the sentence follow a jump within the story's run.
func (d *Desk) catchUp() {
	at, scene := d.run.At(), d.scene()
	if scene == nil || scene.From <= at && at <= scene.To {
		return
	}
	for n, s := range d.story.scenes {
		if s.Run == d.run {
			if d.story.step = n; at <= s.To {
				return
			}
		}
	}
}

func (d *Desk) telling() *Telling {
	t, say := d.story, d.style.words.Say
	shown := &Telling{Name: t.Name, Title: say(t.Title), Step: t.step + 1, Steps: len(t.scenes) + 1}
	shown.Attempt = d.own()
	if t.atTask() {
		shown.Text, shown.Solvable = say(t.Task.Text), len(t.Task.Solution) > 0
		shown.Needs, shown.Borrowed = t.Task.Needs, d.run.author != byStudent
		d.assess(shown)
		for _, hint := range t.Task.Hints {
			shown.Hints = append(shown.Hints, say(hint))
		}
		if shown.Solving = d.run.name == solutionBranch; shown.Solving {
			shown.How = say(cmp.Or(t.Task.How, "`"+strings.Join(t.Task.Solution, "`, then `")+"`"))
		}
		return shown
	}
	step := t.Steps[t.step]
	shown.Heading = say(step.Heading)
	shown.Text, shown.Notes, shown.Away = say(step.Text), say(step.Notes), d.scene() == nil
	for _, a := range step.Answers {
		shown.Answers = append(shown.Answers, Answer{say(a.Text), a.Right, say(a.Why)})
	}
	return shown
}

// assess says how far the task is solved.
func (d *Desk) assess(shown *Telling) {
	t := d.story
	if len(t.Task.Goals) == 0 {
		return
	}
	shown.Earned = shown.Attempt != "" && t.Task.unsolved(t.scenes, d.attempt) == nil
	shown.Solved = shown.Earned
	if shown.Borrowed {
		shown.Solved = t.Task.unsolved(t.scenes, d.run) == nil
	}
	shown.Goals = t.Task.goals(t.scenes, d.run)
	shown.Lost = t.Task.deadEnd(t.scenes, d.run)
	copied := shown.Borrowed && d.run.name != solutionBranch
	if copied {
		shown.Solved = false
		shown.Lost = "It is not your own, but comes from the story, a search or the shown solution."
	}
	if copied || t.Task.disqualified(t.scenes, d.run) != nil {
		for n, goal := range shown.Goals {
			shown.Goals[n] = scene.Goal{Text: goal.Text, State: "open"}
		}
	}
}

// beside draws each run of the story so far, as its last step has left it.
func (d *Desk) beside() (pictures []Picture, records []Record) {
	scenes := d.story.scenes[:d.story.step+1]
	for n, s := range scenes {
		if n+1 < len(scenes) && scenes[n+1].Run == s.Run {
			continue
		}
		if s.Run != d.run {
			s.Run.restyle(d.style)
			s.Run.Seek(s.To)
		}
		pictures = append(pictures, s.Run.picture(nil))
		records = append(records, fromRequest(s.Run.recorded(0, s.To, nil)))
	}
	return pictures, records
}
