package teach_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// The tests of this file show that only the student's own run earns anything.

func (d *desk) turn(by int) { d.ask(teach.Request{Op: "turn", Number: by}) }

// choose shows the last branch that has a name.
func (d *desk) choose(branch string) {
	d.t.Helper()
	for n, name := range slices.Backward(d.Branches) {
		if name == branch {
			d.ask(teach.Request{Op: "branch", Number: n})
			return
		}
	}
	d.t.Fatalf("the branches are %q: expected %q", d.Branches, branch)
}

func TestAShownSolutionEarnsNothingBeforeTheTask(t *testing.T) {
	s := shelved(t, "summer")
	d := atTask(t, s)
	d.orders("p3 recovers", "p1 crashes", "p2 recovers", "p2 proposes Y", "...")
	own := d.do("link", "").Link
	require.NoError(t, d.grade(s))

	d.do("solve", "")
	d.turn(-1)
	d.choose("a solution")
	assert.Equal(t, "story=summer&step=5", d.do("link", "").Link)
	d.turn(1)
	d.turn(1)
	require.Equal(t, own, d.do("link", "").Link)
}

// The last release has put the shown solution into the link of a step, and browsers have stored such links.
func TestTheRunInTheLinkOfAStepEarnsNothing(t *testing.T) {
	s := shelved(t, "summer")
	d := atTask(t, s)
	d.do("solve", "")
	d.do("visit", "story=summer&step=5&"+d.ask(teach.Request{Op: "link", Number: 1}).Link)
	assert.ErrorContains(t, d.grade(s), "a link of step 5: expected one of the task, step 6")
	d.turn(1)
	d.turn(1)
	d.choose("your run")
	assert.False(t, d.Story.Solved || d.Story.Earned)
	assert.Error(t, d.grade(s))
}

func TestARunThatContinuesTheStoryEarnsNothing(t *testing.T) {
	s := shelved(t, "raft")
	d := load(t, "story=raft&step=12", teach.Content{Stories: []teach.Story{s}})
	winWithP2 := func() {
		d.orders("all elect p2")
		for n := 0; !strings.Contains(d.Sentence, "wins") || !strings.HasPrefix(d.Sentence, "p2"); n++ {
			require.Less(t, n, 30)
			d.orders(">")
		}
	}
	winWithP2()
	assert.ErrorContains(t, d.grade(s), "a link of step 12")

	d.do("visit", "story=raft&step=14")
	d.choose("Raft")
	d.ask(teach.Request{Op: "seek", Number: d.Seen})
	winWithP2()
	assert.False(t, d.Story.Solved || d.Story.Earned)
	assert.Contains(t, d.Story.Lost, "not your own")
	assert.Error(t, d.grade(s))
}

func TestTheResultOfASearchEarnsNothing(t *testing.T) {
	s := homework().Stories[0]
	d := atTask(t, s)
	d.do("solve", "")
	result := d.ask(teach.Request{Op: "link", Number: 1}).Link
	d.do("again", "")
	d.do("adopt", result)
	assert.False(t, d.Story.Solved || d.Story.Earned)
	assert.Error(t, d.grade(s))
}

// A schedule opens as a run without a story, and a grader takes the link of such a run.
func TestAShownSolutionHasNoSchedule(t *testing.T) {
	d := atTask(t, homework().Stories[0])
	d.do("solve", "")
	for _, kind := range []string{"schedule", "test", "story"} {
		reply := d.try(teach.Request{Op: "export", Text: kind})
		assert.Empty(t, reply.Files, kind)
		assert.Contains(t, reply.Notice, "expected a run of your own", kind)
	}
	require.NotEmpty(t, d.do("export", "diagram").Files)
}

func TestHonestLinksKeepTheirPoints(t *testing.T) {
	s := homework().Stories[0]
	d := atTask(t, s)
	d.orders("p2 crashes", "...")
	run := d.ask(teach.Request{Op: "link", Number: 1}).Link
	s.Earlier = []int{1, 3} // The task was once the second step.
	for _, place := range []string{
		"", "story=a&", "story=a&step=2&", "story=a&step=3&of=3&", "story=a&step=99&", "story=b&step=1&",
	} {
		assert.NoError(t, gradeOf(t, place+run, s), place)
	}
}

func TestALinkOutlivesAChangeOfTheSteps(t *testing.T) {
	s := homework().Stories[0]
	d := atTask(t, s)
	d.orders("p2 crashes", "...")
	ofTask, run := d.do("link", "").Link, d.ask(teach.Request{Op: "link", Number: 1}).Link
	d.do("visit", "story=a&step=2&"+run)
	ofStep := d.do("link", "").Link
	for _, steps := range [][]teach.Step{append(slices.Clone(s.Steps), teach.Step{}), s.Steps[:1]} {
		s.Steps = steps
		for fragment, solves := range map[string]bool{ofTask: true, ofStep: false} {
			d := load(t, fragment, teach.Content{Stories: []teach.Story{s}})
			assert.Equal(t, solves, d.Story.Earned, "%d steps: %s", len(steps), fragment)
			assert.Equal(t, solves, gradeOf(t, fragment, s) == nil, "%d steps: %s", len(steps), fragment)
		}
		assert.NoError(t, gradeOf(t, "story=a&step=3&"+run, s), "as the last release wrote it")
	}
}

func TestAGoalMayNameAValueThatNothingElseHas(t *testing.T) {
	s := teach.Story{
		Name:  "fruit",
		Steps: []teach.Step{{Orders: []string{"open crash-stop consensus"}}},
		Task:  teach.Task{Goals: []string{"p1 decides pear"}},
	}
	for value, solves := range map[string]bool{"pear": true, `"pear,"`: false, `"ripe pear"`: false} {
		d := atTask(t, s)
		d.orders("p1 proposes "+value, "...")
		assert.Equal(t, solves, d.grade(s) == nil, value)
	}
}

func TestAGoalIsComparedWithValuesAndNotWithWords(t *testing.T) {
	s := shelved(t, "summer")
	for orders, states := range map[string]string{
		`p2 proposes Y`:                      "met met met",
		`p2 proposes "Y,"`:                   "met open met",
		`p2 proposes "Y:"`:                   "met open met",
		`p2 proposes "Y\""`:                  "met open met",
		`p2 proposes " Y"`:                   "met open met",
		`p2 proposes "decides X";p2 crashes`: "met open open",
		"p2 proposes Y;p2 crashes;p2 recovers;p2 proposes X in round 9 of instance 2": "met met open",
	} {
		d := atTask(t, s)
		d.orders("p1 crashes", "p2 recovers")
		d.orders(strings.Split(orders+";...", ";")...)
		var shown []string
		for _, goal := range d.Story.Goals {
			shown = append(shown, goal.State)
		}
		assert.Equal(t, states, strings.Join(shown, " "), orders)
		assert.Equal(t, !strings.Contains(states, "open"), d.grade(s) == nil, orders)
	}
}

// The page for students has no solution, so it knows the solution's values only by the task's buttons.
func TestAGoalMayNameAnyValueOfTheStoryOrItsSolution(t *testing.T) {
	s := teach.Story{
		Name:  "fruit",
		Steps: []teach.Step{{Orders: []string{"open crash-stop consensus", "p1 proposes apple"}}},
		Task: teach.Task{
			Goals: []string{"p1 sends WRITE apple", "p2 proposes ripe pear"},
			Needs: teach.ButtonsFor([]string{`p2 proposes "ripe pear"`}),
		},
	}
	d := atTask(t, s)
	d.orders("...", `p2 proposes "ripe, pear"`, "...")
	assert.False(t, d.Story.Solved)
	d.orders(`p2 proposes "ripe pear"`)
	require.NoError(t, d.grade(s))
}

func TestAStoryOpensWithTheStoredAttempt(t *testing.T) {
	d := load(t, "story=a&step=3", homework())
	d.orders("cut p3 |")
	earlier := d.Story.Attempt
	d.orders("p2 crashes")
	latest := d.do("link", "").Link
	stored := []string{"%", strings.Replace(earlier, "story=a", "story=b", 1), latest, earlier}
	for fragment, attempt := range map[string]string{
		"story=a": latest, "story=a&step=3": latest, earlier: earlier,
		strings.Replace(earlier, "step=3", "step=2", 1): latest,
	} {
		d.ask(teach.Request{Op: "visit", Text: fragment, Attempts: stored})
		without := load(t, fragment, homework())
		assert.Equal(t, attempt, d.Story.Attempt, fragment)
		if without.Story.Step < 3 {
			assert.Equal(t, without.Picture, d.Picture, fragment)
		}
		for range 3 {
			d.turn(1)
		}
		assert.Equal(t, attempt, d.do("link", "").Link, fragment)
	}
}
