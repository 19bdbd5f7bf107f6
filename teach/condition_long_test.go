//go:build long

package teach_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/teach"
)

func TestAGoalTakesOnlyTheWholeValue(t *testing.T) {
	overtaken := []string{"p2 proposes Y in round 2", "p1 proposes X in round 1"}
	for _, c := range []struct {
		run, goal string
		orders    []string
		solved    bool
	}{
		{"caspaxos register", "p1 answers X", []string{"p1 appends X"}, true},
		{"caspaxos register", "p1 answers X", []string{"p2 appends X", "p1 appends Y"}, false},
		{"caspaxos register", "p1 answers X", []string{"p2 appends Y", "p1 appends X"}, false},
		{"caspaxos register", "p1 answers X", []string{"p2 appends X", "p1 appends X"}, false},
		{"caspaxos register", "p1 answers X Y", []string{"p2 appends X", "p1 appends Y"}, true},
		{"caspaxos register", "p1 answers", []string{"p2 appends X", "p1 appends Y"}, true},
		{"caspaxos register", "p1 sends WRITE X", []string{"p1 appends X"}, true},
		{"caspaxos register", "p2 sends ackREAD X", []string{"p2 appends X", "p1 reads"}, true},
		{"caspaxos register", "p1 sends WRITE X", []string{"p2 appends X", "p1 appends Y"}, false},
		{"caspaxos register", "never p1 answers X", []string{"p2 appends X", "p1 appends Y"}, true},
		{"paxos consensus", "p1 decides X", []string{`p1 proposes "Y X"`}, false},
		{"paxos consensus", "p1 decides X", []string{`p1 proposes "X.1"`}, false},
		{"paxos consensus", "p1 decides X", []string{`p1 proposes "X and a very long tail"`}, false},
		{"paxos all", "p1 delivers X", []string{`p1 broadcasts "X Y"`}, false},
		{"paxos all", "p1 delivers X", []string{`p1 broadcasts "X Y"`, "p1 broadcasts X"}, true},
		{"paxos all", "p1 decides X", []string{"p1 broadcasts X"}, true},
		{"paxos all", "p1 decides X", []string{"p1 broadcasts Y", "p1 broadcasts X"}, true},
		{"paxos consensus", "p1 decides X", []string{"p1 proposes X in round 1 of instance 2"}, false},
		{"paxos consensus", "p1 decides L2", []string{"p1 proposes L2"}, false},
		{"caspaxos register", "p1 answers ripe pear", []string{"p2 appends ripe", "p1 appends pear"}, true},
		{"paxos all", "p1 decides X L2", []string{"p1 broadcasts Y", "p1 broadcasts X"}, true},
		{"paxos all", "p1 decides X L2", []string{`p1 broadcasts "X L2"`}, false},
		{"paxos all", "p1 delivers X", []string{"p1 broadcasts Y", "p1 broadcasts X"}, true},
		{"paxos all", "p1 delivers no-op", []string{"p1 broadcasts no-op"}, false},
		{"paxos all", "p1 crashes", []string{"p1 broadcasts crashes"}, false},
		{"paxos all", "p1 sends OFFER", []string{"p1 broadcasts OFFER"}, false},
		{"paxos consensus", "never proposes", []string{`p1 proposes "proposes X"`}, false},
		{"paxos consensus", "p2 receives WRITE", []string{"p1 proposes X in round 1 of instance 2"}, false},
		{"paxos consensus", "never decides", []string{"p1 proposes X in round 1 of instance 2"}, false},
		{"caspaxos register", "p1 answers X Y", []string{`p1 appends "X Y"`}, false},
		{"paxos consensus", "p1 aborts round 1", overtaken, true},
		{"paxos consensus", "p1 aborts round 2", overtaken, false},
	} {
		s := teach.Story{
			Name:  "whole",
			Steps: []teach.Step{{Orders: []string{"open " + c.run}}},
			Task:  teach.Task{Goals: []string{c.goal}},
		}
		d := atTask(t, s)
		for _, order := range c.orders {
			d.orders(order, "...")
		}
		assert.Equal(t, c.solved, d.Story.Solved, "%+v", c)
		assert.Equal(t, c.solved, d.grade(s) == nil, "%+v", c)
	}
}

// solveAsAStudent does the solution of a task on the page for students, which has only its buttons.
func solveAsAStudent(t *testing.T, run string, task teach.Task, before ...string) {
	t.Helper()
	task.Needs = teach.ButtonsFor(task.Solution)
	s := teach.Story{Name: "own", Task: task}
	s.Steps = []teach.Step{{Orders: append([]string{"open " + run}, before...)}}
	forStudents := s
	forStudents.Task.Solution = nil
	d := atTask(t, forStudents)
	for _, order := range task.Solution {
		assert.Empty(t, d.Story.Lost, "%q", task.Solution)
		if order == "finish" {
			order = "..."
		}
		d.orders(order)
	}
	assert.NoError(t, teach.Library{}.Check(s), "%q", task.Solution)
	assert.True(t, d.Story.Earned, "%q", task.Solution)
	assert.NoError(t, d.grade(s), "%q", task.Solution)
}

func TestAGoalMayBeMetInALaterInstance(t *testing.T) {
	for run, order := range map[string]string{
		"paxos all":       "p1 broadcasts Y",
		"paxos consensus": "p1 proposes Y in round 2 of instance 2",
	} {
		first, _, _ := strings.Cut(strings.Replace(order, "Y", "X", 1), " in ")
		solveAsAStudent(t, run, teach.Task{
			Goals:    []string{"p1 decides Y", "p2 receives WRITE Y"},
			Solution: []string{order, "finish"},
		}, first, "finish")
	}
	solveAsAStudent(t, "paxos all", teach.Task{
		Goals:    []string{"p1 crashes", "then p2 decides"},
		Solution: []string{"p1 crashes", "all elect p2", "p2 broadcasts Y", "finish"},
	}, "p1 broadcasts X", "finish")
}

func TestAValueMayBeAnyWord(t *testing.T) {
	for _, value := range []string{"returns", "crashes", "p2", "all"} {
		solveAsAStudent(t, "paxos consensus", teach.Task{
			Goals:    []string{"p1 receives WRITE " + value},
			Solution: []string{"p2 proposes " + value, "finish"},
		})
	}
	solveAsAStudent(t, "paxos all", teach.Task{
		Goals:    []string{"p1 sends WRITE p2"},
		Solution: []string{"client 1 broadcasts p2 at p1", "finish"},
	})
}
