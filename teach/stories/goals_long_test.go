//go:build long

package stories_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach"
	"paxon/teach/stories"
)

// TestNoTaskTakesALongerValue plays each story and its solution with "X Q" in place of each value X. No goal
// that asks for one of those values may then be reached.
func TestNoTaskTakesALongerValue(t *testing.T) {
	all, err := stories.All()
	require.NoError(t, err)
	given := regexp.MustCompile(`^(.* (?:proposes|broadcasts|appends|initialises|sets)) ([A-Z]|m'?)( .*)?$`)
	tried := 0
	for _, s := range all {
		var values []string
		lengthen := func(orders []string) (longer []string) {
			for _, order := range orders {
				if m := given.FindStringSubmatch(order); m != nil && !strings.HasPrefix(order, "until") {
					order, values = m[1]+` "`+m[2]+` Q"`+m[3], append(values, m[2])
				}
				if !strings.HasPrefix(order, "expect") {
					longer = append(longer, order)
				}
			}
			return longer
		}
		s.Steps = slices.Clone(s.Steps)
		for n := range s.Steps {
			s.Steps[n].Orders, s.Steps[n].Marks = lengthen(s.Steps[n].Orders), nil
		}
		s.Task.Solution = lengthen(s.Task.Solution)
		d, content := &teach.Desk{}, &teach.Content{Stories: []teach.Story{s}}
		d.Handle(teach.Request{Op: "load", Text: "story=" + s.Name + "&step=99", Content: content})
		reply := d.Handle(teach.Request{Op: "solve"})
		if reply.Notice != "" { // An order of the story names the short value.
			t.Log(s.Name, reply.Notice)
			continue
		}
		for n, goal := range s.Task.Goals {
			isNamed := func(v string) bool { return slices.Contains(strings.Fields(goal), v) }
			if !strings.HasPrefix(goal, "never") && slices.ContainsFunc(values, isNamed) {
				assert.Equal(t, "open", reply.View.Story.Goals[n].State, "%s: %s", s.Name, goal)
				tried++
			}
		}
	}
	t.Log(tried, "goals")
	require.Greater(t, tried, 50)
}

func TestATaskIsNotSolvedInTheWrongOrder(t *testing.T) {
	for name, orders := range map[string][]string{
		"cas-no-leader":        {"p3 appends Z", "finish", "p2 crashes"},
		"cas-one-round-trip":   {"p1 appends W", "finish", "p2 appends Z"},
		"cas-change":           {"p3 reads", "finish", "p3 initialises Y"},
		"cas-read":             {"p2 initialises Z", "lose READ to p1", "until p2 answers X", "p2 reads"},
		"cas-tombstone":        {"p3 deletes", "until p3 answers nothing", "p3 reads"},
		"cas-late-accept":      {"p2 reads", "finish", "now WRITE X from p1 to p3", "p2 deletes", "finish"},
		"ack-before-force":     {"p3 proposes Y", "until p3 decides X", "p2 crashes"},
		"basic-acceptor-fails": {"until p6 delivers X", "p4 crashes"},
		"fast-uncoordinated":   {"until p8 delivers X", "p3 crashes"},
		"generalized-unique":   {`p1 broadcasts "write B"`, "until p4 may apply write B", "p5 crashes"},
		"multi-servers":        {"until p1 receives RESPONSE", "p4 crashes"},
		"rounds-restart":       {"p1 proposes Y in round 2", "finish", "p1 crashes", "p1 recovers"},
	} {
		t.Run(name, func(t *testing.T) {
			s := story(t, name)
			goals, err := attempt(t, s, orders)
			require.ErrorContains(t, err, "has not happened after the goals above it")
			require.Equal(t, "met", goals[0].State)
			require.Contains(t, fmt.Sprint(goals), "open")

			goals, err = attempt(t, s, s.Task.Solution)
			require.NoError(t, err)
			require.NotContains(t, fmt.Sprint(goals), "open")

			s.Task.Goals = slices.Clone(s.Task.Goals)
			for n, goal := range s.Task.Goals {
				s.Task.Goals[n] = strings.TrimPrefix(goal, "then ")
			}
			_, err = attempt(t, s, orders)
			require.NoError(t, err, "only the order is wrong")
		})
	}
}
