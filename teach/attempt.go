package teach

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// mostGraded is how many events a solution may have. A grader's replay has no other limit of time or memory.
const mostGraded = 10_000

// Solves returns nil if the run of a link solves the task of a story, and otherwise what it lacks. As on
// the page, the run counts as it plays now, also if the link has the hash of another.
func (l Library) Solves(link Link, s Story) error {
	if link.Schedule.Variant == "" || len(s.Task.Goals) == 0 {
		return fmt.Errorf("story %s: expected a task with goals, and a link with a run", s.Name)
	}
	if link.Step < link.Of {
		return fmt.Errorf("a link of step %d: expected one of the task, step %d", link.Step, link.Of)
	}
	if err := gradable(max(link.Schedule.Events, link.At)); err != nil {
		return err
	}
	scenes, err := l.Stage(s)
	if err != nil {
		return err
	}
	r, doubt := l.checked(link)
	if r == nil {
		return doubt
	}
	err = s.Task.unsolved(scenes, r)
	if err != nil && doubt != nil {
		return doubt // The run that was meant may have solved the task.
	}
	return err
}

// unsolved returns nil if a run solves the task, and otherwise what it lacks. The page and the grader both
// go by it.
func (t Task) unsolved(scenes []Scene, r *Run) error {
	if err := t.disqualified(scenes, r); err != nil {
		return err
	}
	return t.missing(scenes, r)
}

// disqualified says why a run does not count, whatever goals it reaches.
func (t Task) disqualified(scenes []Scene, r *Run) error {
	if t.foreign(scenes, r) {
		return errForeign
	}
	return gradable(r.seen())
}

var errForeign = errors.New("the run does not begin as the task does: expected no change before its start")

func gradable(events int) error {
	if events > mostGraded {
		return fmt.Errorf("a run of %d events: expected at most %d", events, mostGraded)
	}
	return nil
}

// foreign says whether a run has another past than the one that the task begins with.
func (t Task) foreign(scenes []Scene, r *Run) bool {
	own, begin := scenes[t.From].Run, scenes[t.From].To
	if r.seen() < begin || r.setting.Variant != own.setting.Variant {
		return true
	}
	return !slices.EqualFunc(r.trace[:r.turns[begin].end], own.trace[:own.turns[begin].end],
		func(a, b sim.TraceEvent) bool {
			return a.Event == b.Event && a.Text == b.Text && a.Process == b.Process && a.To == b.To
		})
}

// deadEnd says why no further step can solve the task. It is empty if it knows no reason, which does not
// prove that a way is left. A spoiled prohibition is no such reason: its goal tells it.
func (t Task) deadEnd(scenes []Scene, r *Run) string {
	switch err := t.disqualified(scenes, r); {
	case errors.Is(err, errForeign):
		return "You have changed the run before the point where the task begins."
	case err != nil:
		return fmt.Sprintf("The run has more than %d events.", mostGraded)
	}
	for n, goal := range t.Goals {
		if !IsPattern(goal) {
			continue
		}
		why := t.obstacle(r, tokens(strings.TrimPrefix(goal, then)))
		if why != "" && t.checkGoal(n, scenes, r) != nil {
			return why
		}
	}
	return ""
}

// obstacle says why an event with some words cannot happen any more, if it knows a reason.
func (t Task) obstacle(r *Run, words []string) string {
	var p process.ID
	if len(words) > 1 && strings.HasPrefix(words[0], "p") && read(&p, words[0]) == nil {
		if r.isGone(p) {
			return fmt.Sprintf("%v has crashed, and in this variant a crashed process never runs again.", p)
		}
		words = words[1:]
	}
	hasInstances := matches("instance", strings.Join(t.Needs, " ")) // Each may decide another value.
	if len(words) != 2 || words[0] != "decides" || hasInstances || !t.needsAgreement(r) {
		return ""
	}
	if other := r.decision(); other != "" && other != words[1] {
		return fmt.Sprintf("%s is decided, so a decision for %s would break agreement.", other, words[1])
	}
	if t.lacksQuorum(r) {
		return "A decision needs a majority, and too few processes are left that may take part."
	}
	return ""
}

// lacksQuorum says whether no majority can accept a value any more, in a run of crash-stop. A process is out
// if no WRITE has reached it, and it has crashed for good or the task forbids it to receive.
func (t Task) lacksQuorum(r *Run) bool {
	if r.setting.Variant != seasons.CrashStop().Name || r.setting.Level != sim.LevelConsensus {
		return false
	}
	left := 0
	for _, p := range r.session.World().All() {
		out := r.isGone(p) || slices.Contains(t.Goals, fmt.Sprintf("never %v receives", p))
		if !out || r.latest(fmt.Sprintf("%v WRITE", p), 0) > 0 {
			left++
		}
	}
	return 2*left <= r.setting.Processes
}

// needsAgreement says whether only runs with one decided value can solve the task: it forbids two, or the
// variant is one of Paxon's sound ones.
func (t Task) needsAgreement(r *Run) bool {
	if slices.Contains(t.Goals, "safe") {
		return true
	}
	_, unknown := Library{}.Subject(r.setting.Variant)
	return unknown == nil && r.lineage() != "" && !r.byzantine()
}

// isGone says whether a process has crashed for good.
func (r *Run) isGone(p process.ID) bool {
	s := r.session
	if p < 1 || int(p) > r.setting.Processes || s.World().Host(p).Up() || s.Healed() || s.Ended() != nil {
		return false
	}
	return s.Possible(sim.Intervention{Act: sim.ActStart, Process: p}) != nil
}

// decision is the value that was decided first, in a run with only one instance of consensus. It is empty if
// there is none.
func (r *Run) decision() string {
	later := func(d deed) bool { return d.instance > 1 }
	if r.setting.Level != sim.LevelConsensus || slices.ContainsFunc(r.deedsSoFar(), later) {
		return ""
	}
	for event := 1; event <= r.At(); event++ {
		for _, clause := range r.Clauses(event) {
			if words := tokens(clause); len(words) > 2 && words[1] == "decides" {
				return words[2]
			}
		}
	}
	return ""
}
