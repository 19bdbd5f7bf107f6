//go:build long

package teach_test

import (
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
		{"paxos all", "p1 decides X", []string{"p1 broadcasts Y", "p1 broadcasts X"}, false},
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
