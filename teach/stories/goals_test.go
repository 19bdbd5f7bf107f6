package stories_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
	"paxon/teach"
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
