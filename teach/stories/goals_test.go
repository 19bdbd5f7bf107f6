package stories_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
	"paxon/teach/scene"
)

// attempt gives orders in the task of a story. It returns the goals as the page lists them, and the one that
// a grader misses first.
func attempt(t *testing.T, s teach.Story, orders []string) ([]scene.Goal, error) {
	t.Helper()
	s.Task.Solution = orders
	d := &teach.Desk{}
	content := &teach.Content{Stories: []teach.Story{s}}
	handle(t, d, teach.Request{Op: "load", Text: "story=" + s.Name + "&step=99", Content: content})
	shown := handle(t, d, teach.Request{Op: "solve"}).View.Story
	return shown.Goals, teach.Library{}.Check(s)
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

func TestGoalsWithoutThenHaveNoOrder(t *testing.T) {
	for name, orders := range map[string][]string{
		"summer":           {"p2 recovers", "p2 proposes Y", "until p2 decides X", "p1 crashes"},
		"ack-before-force": {"now p2's fsync", "p3 proposes Y", "p2 crashes", "p2 recovers", "finish"},
	} {
		_, err := attempt(t, story(t, name), orders)
		require.NoError(t, err, name)
	}
}

func TestAnEventThatCameTooEarlyCanComeAgain(t *testing.T) {
	orders := []string{"p3 deletes", "until p3 answers nothing", "p3 reads", "until p3 answers nothing"}
	_, err := attempt(t, story(t, "cas-tombstone"), orders)
	require.NoError(t, err)
}

func TestTheTaskOfNewMembersNamesAReaderThatSolvesIt(t *testing.T) {
	s := story(t, "cas-members")
	require.Contains(t, s.Task.Text, "one read at p1")
	require.Equal(t, "p1 reads", s.Task.Solution[0])
}
