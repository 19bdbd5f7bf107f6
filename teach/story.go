package teach

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"paxon/sim"
)

// Scene is the place of a step in a run.
type Scene struct {
	Run      *Run
	From, To int // Events: before its orders, and after them.

	marked   []int
	unfolded bool
	jumps    bool // The arrow keys take it as a whole.
}

// Stage carries out the orders of a story, and returns a scene for each step.
func (l Library) Stage(s Story) ([]Scene, error) {
	if s.Standard {
		l.Catalog = nil
	}
	var scene Scene
	if s.Start != "" {
		link, err := ParseLink(s.Start)
		if err == nil {
			scene.Run, err = l.Open(link.Schedule)
		}
		if err != nil {
			return nil, fmt.Errorf("story %s: %w", s.Name, err)
		}
		scene.Run.name = storyBranch
	}
	var scenes []Scene
	for n, step := range s.Steps {
		scene = Scene{Run: scene.Run, From: scene.To}
		if err := scene.play(l, step); err != nil {
			return nil, fmt.Errorf("story %s, step %d: %w", s.Name, n+1, err)
		}
		scenes = append(scenes, scene)
	}
	if s.Task.From < 0 || s.Task.From >= len(scenes) {
		return nil, fmt.Errorf("story %s: the task begins at step %d: expected 1 to %d", s.Name,
			s.Task.From+1, len(scenes))
	}
	return scenes, nil
}

const storyBranch = "the story"

var errNoRun = errors.New("there is no run: expected an order such as \"open paxos consensus\" first")

func (s *Scene) play(l Library, step Step) error {
	for _, order := range step.Orders {
		if err := s.order(l, order); err != nil {
			return fmt.Errorf("%s: %w", order, err)
		}
	}
	if s.Run == nil {
		return errNoRun
	}
	s.To, s.unfolded = s.Run.At(), s.Run.style.unfolded
	for _, mark := range step.Marks {
		if slices.Contains(s.Run.lanes(), mark) {
			continue
		}
		event := s.Run.latest(mark, 0)
		if event == 0 {
			return fmt.Errorf("the mark %q: expected a lane, or an event that has happened", mark)
		}
		s.marked = append(s.marked, event)
	}
	return nil
}

func (s *Scene) order(l Library, line string) (err error) {
	switch verb, rest, _ := strings.Cut(line, " "); {
	case verb == "open":
		if s.Run, err = l.opened(rest, false); err == nil {
			s.From, s.Run.name = 0, storyBranch
		}
		return err
	case s.Run == nil:
		return errNoRun
	case verb == "jump":
		s.jumps = true
	case verb == "name":
		s.Run.name = rest
	case verb == "fork":
		event := s.Run.latest(rest, 0)
		if event == 0 {
			return fmt.Errorf("%q has not happened", rest)
		}
		s.Run.Seek(event)
		s.Run = s.Run.fork(false)
		s.Run.settle()
		s.From, s.Run.name = s.Run.At(), "another way"
	default:
		return s.Run.Order(line)
	}
	return nil
}

// opened begins the run of "VARIANT LEVEL [PROCESSES [WINDOW]]".
func (l Library) opened(text string, free bool) (*Run, error) {
	words := strings.Fields(text)
	var numbers [2]int
	if len(words) < 2 || len(words) > 2+len(numbers) {
		return nil, fmt.Errorf("%.60q: expected a variant, a level, and perhaps processes and a window", text)
	}
	for n, word := range words[2:] {
		if err := read(&numbers[n], word); err != nil {
			return nil, err
		}
	}
	return l.begin(words[0], sim.Level(words[1]), numbers[0], numbers[1], free)
}

// attempt is the run on which a learner tries the task.
func (t Task) attempt(scenes []Scene) *Run {
	scene := scenes[t.From]
	scene.Run.Seek(scene.To)
	r := scene.Run.fork(t.Keep)
	r.restyle(style{r.style.words, scene.unfolded})
	r.name, r.author = attemptBranch, byStudent
	return r
}

// solved is the run of the task's solution.
func (t Task) solved(scenes []Scene) (*Run, error) {
	r := t.attempt(scenes)
	r.name, r.author = solutionBranch, bySolution
	for _, order := range t.Solution {
		if err := r.Order(order); err != nil {
			return nil, fmt.Errorf("%s: %w", order, err)
		}
	}
	return r, nil
}

// missing is the first goal that a run has not reached, nil if it has reached all.
func (t Task) missing(scenes []Scene, r *Run) error {
	for n := range t.Goals {
		if err := t.checkGoal(n, scenes, r); err != nil {
			return err
		}
	}
	return nil
}

// Check plays a story. If its task has goals, the solution must reach them, and doing nothing must not.
func (l Library) Check(s Story) error {
	scenes, err := l.Stage(s)
	if err != nil || len(s.Task.Goals) == 0 {
		return err
	}
	solved, err := s.Task.solved(scenes)
	if err == nil {
		err = s.Task.missing(scenes, solved)
	}
	idle := s.Task.attempt(scenes)
	for n := 0; n < mostFinish && (n == 0 || idle.Next()); n++ {
		if s.Task.missing(scenes, idle) == nil {
			err = cmp.Or(err, errors.New("the goals are reached without any intervention: expected others"))
		}
	}
	if err != nil {
		return fmt.Errorf("story %s, the task: %w", s.Name, err)
	}
	return nil
}
