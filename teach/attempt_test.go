package teach_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
	"paxon/teach/stories"
)

// atTask opens the task of a story.
func atTask(t *testing.T, s teach.Story) *desk {
	t.Helper()
	return load(t, teach.Fragment(s.Link(len(s.Steps)+1)), teach.Content{Stories: []teach.Story{s}})
}

func shelved(t *testing.T, name string) teach.Story {
	t.Helper()
	all, err := stories.All()
	require.NoError(t, err)
	return all[slices.IndexFunc(all, func(s teach.Story) bool { return s.Name == name })]
}

// grade is what the grader says of the address of the screen.
func (d *desk) grade(s teach.Story) error {
	d.t.Helper()
	return gradeOf(d.t, d.do("link", "").Link, s)
}

func gradeOf(t *testing.T, fragment string, s teach.Story) error {
	t.Helper()
	link, err := teach.ParseLink(fragment)
	require.NoError(t, err)
	return teach.Library{}.Solves(link, s)
}

func TestAChangeBeforeTheTaskSolvesNothing(t *testing.T) {
	s := homework().Stories[0]
	d := atTask(t, s)
	d.do("seek", "")
	d.orders("p2 crashes", "p1 proposes X")
	d.do("onward", "")
	require.Contains(t, d.Sentence, "decides X")
	require.ErrorContains(t, d.grade(s), "does not begin as the task")
	require.False(t, d.Story.Solved)
	require.Contains(t, d.Story.Lost, "before the point where the task begins")
	require.Equal(t, d.Story, d.reloaded(homework()).Story)

	d.do("again", "")
	require.Empty(t, d.Story.Lost)
	d.orders("p2 crashes")
	d.do("onward", "")
	require.NoError(t, d.grade(s))
}

func TestARunThatIsTooLongToGradeSolvesNothing(t *testing.T) {
	s := teach.Story{
		Name:  "long",
		Steps: []teach.Step{{Orders: []string{"open paxos all"}}},
		Task:  teach.Task{Goals: []string{"p2 crashes"}},
	}
	d := atTask(t, s)
	d.orders("p2 crashes")
	require.True(t, d.Story.Solved)
	d.ask(teach.Request{Op: "seek", Number: 10_001})
	require.ErrorContains(t, d.grade(s), "expected at most 10000")
	require.False(t, d.Story.Solved)
	require.Contains(t, d.Story.Lost, "more than 10000 events")
}

func TestAWrongHashChangesNoGrade(t *testing.T) {
	s := homework().Stories[0]
	d := atTask(t, s)
	reopen := func() error {
		link, err := teach.ParseLink(d.do("link", "").Link)
		require.NoError(t, err)
		link.Hash = "00000000"
		reply := d.try(teach.Request{Op: "visit", Text: teach.Fragment(link)})
		require.Contains(t, reply.Notice, "differs from the one that was shared")
		return teach.Library{}.Solves(link, s)
	}
	d.orders("p2 crashes")
	require.ErrorContains(t, reopen(), "differs from the one that was shared")
	require.False(t, d.Story.Earned)

	d.do("onward", "")
	require.NoError(t, reopen())
	require.True(t, d.Story.Earned)
}

func TestASolvedRunStaysInTheAddress(t *testing.T) {
	s := homework().Stories[0]
	d := atTask(t, s)
	d.orders(">")
	d.do("back", "")
	d.orders("p2 crashes") // On a new branch.
	d.do("onward", "")
	solved := d.do("link", "").Link
	require.NoError(t, d.grade(s))

	d.ask(teach.Request{Op: "turn", Number: -1})
	d.ask(teach.Request{Op: "turn", Number: 1})
	require.Equal(t, solved, d.do("link", "").Link)
	for _, other := range []string{"solve", "branch"} {
		d.do(other, "")
		require.Equal(t, solved, d.do("link", "").Link, other)
		require.True(t, d.Story.Earned, other)
	}
}

func TestATaskThatCannotBeWonSaysWhy(t *testing.T) {
	d := atTask(t, shelved(t, "highest-round"))
	require.Empty(t, d.Story.Lost)
	d.orders("...")
	require.Equal(t, "Y is decided, so a decision for X would break agreement.", d.Story.Lost)
	d.do("again", "")
	require.Empty(t, d.Story.Lost)
	d.orders("p2 crashes")
	require.Contains(t, d.Story.Lost, "p2 has crashed")
}

func TestATaskMayAskForTwoDecisionsOfABrokenVariant(t *testing.T) {
	d := atTask(t, teach.Story{
		Name:  "two",
		Steps: []teach.Step{{Orders: []string{"open broken/read-ignored consensus"}}},
		Task:  teach.Task{Goals: []string{"p2 decides Y"}},
	})
	d.orders("p1 proposes X", "...", "p2 crashes")
	require.Empty(t, d.Story.Lost)
	d.orders("p2 recovers", "p2 proposes Y", "...")
	require.True(t, d.Story.Solved)
}

func TestARunThatContinuesTheShownSolutionEarnsNothing(t *testing.T) {
	s := shelved(t, "cas-change")
	d := atTask(t, s)
	finishTheSolution := func() {
		d.do("solve", "")
		d.do("back", "")
		d.do("deliver", d.Stage.Messages[0].Key)
		require.Contains(t, d.Sentence, "answers X")
		require.False(t, d.Story.Solved)
		require.Contains(t, d.Story.Lost, "not your own")
	}
	finishTheSolution()
	require.False(t, d.Story.Earned)
	require.Error(t, d.grade(s))

	d.do("solve", "")
	d.do("adopt", d.ask(teach.Request{Op: "link", Number: 1}).Link) // As the result of a search comes.
	require.False(t, d.Story.Earned)

	d.do("again", "")
	d.orders("p1 crashes", "p3 initialises Y", "...")
	require.NoError(t, d.grade(s))
	own := d.do("link", "").Link
	finishTheSolution()
	require.Equal(t, own, d.do("link", "").Link)
}

func TestATaskWithoutAQuorumIsLost(t *testing.T) {
	d := atTask(t, shelved(t, "no-failure"))
	d.orders("cut p2 |")
	require.Empty(t, d.Story.Lost)
	d.orders("p3 crashes")
	require.Contains(t, d.Story.Lost, "needs a majority")

	d.do("again", "")
	d.orders("cut p2 |")
	for !strings.Contains(d.Sentence, "p3 receives WRITE") {
		d.orders(">")
	}
	d.orders("p3 crashes")
	require.Empty(t, d.Story.Lost, "the answer of p3 may be on its way")
}

func TestATapThatDecidesTellsTheDecision(t *testing.T) {
	d := open(t, "broken/ack-before-force consensus", "cut p3 |", "p2 proposes Y")
	for len(d.Stage.Messages) > 0 {
		d.do("deliver", d.Stage.Messages[0].Key)
	}
	require.Contains(t, d.Sentence, "decides Y")
}
