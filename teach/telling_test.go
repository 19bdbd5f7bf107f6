package teach_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

func short() teach.Story {
	return teach.Story{
		Name: "short",
		Steps: []teach.Step{
			{Text: "Which copy?", Orders: []string{"open crash-stop consensus", "p1 proposes X"}},
			{Text: "Two.", Orders: []string{"until p3 receives READ"}, Marks: []string{"p2", "p2 receives"}},
			{Text: "Again.", Orders: []string{
				"fork p1 proposes", "name alone", "p1 crashes",
				"until p2 receives", "jump",
			}, Beside: true},
		},
		Task: teach.Task{Goals: []string{"decides Y", "safe"}, Solution: []string{"p3 proposes Y", "finish"}},
	}
}

func TestArrowKeysTellAStory(t *testing.T) {
	d := load(t, "story=short", teach.Content{Stories: []teach.Story{short()}})
	way := [][2]int{{1, 3}, {2, 4}, {2, 5}, {3, 5}, {4, 3}} // Step and event.
	for _, place := range way[1:] {
		d.do("next", "")
		require.Equal(t, place, [2]int{d.Story.Step, d.Event})
		require.Equal(t, d.Story.Step == 2, d.Cards[1].Marked)
		require.Equal(t, d.Story.Step == 3, len(d.Beside) == 2)
	}
	for n := len(way) - 2; n >= 0; n-- {
		d.do("back", "")
		require.Equal(t, way[n], [2]int{d.Story.Step, d.Event})
	}
}

func TestBreakOffAndComeBack(t *testing.T) {
	d := load(t, "story=short&step=2", teach.Content{Stories: []teach.Story{short()}})
	before := d.Picture
	d.orders("p2 crashes", ">")
	require.True(t, d.Story.Away)
	alone := d.ask(teach.Request{Op: "link", Number: 1}).Link
	require.True(t, load(t, alone, teach.Content{}).Cards[1].Down)
	d.ask(teach.Request{Op: "turn", Number: 1})
	require.Equal(t, before, d.Picture)
	require.Equal(t, "story=short&step=2", d.do("link", "").Link)
}

func TestTask(t *testing.T) {
	d := load(t, "story=short&step=4", teach.Content{Stories: []teach.Story{short()}})
	d.orders("p2 proposes Y")
	require.False(t, d.Story.Solved)
	d.orders("...")
	require.True(t, d.Story.Solved)

	s := short()
	require.NoError(t, teach.Library{}.Check(s))
	for goal, expected := range map[string]string{
		"decides Z": "has not happened", "decides": "without any intervention",
		"falls CA":          "CA has not fallen",
		"never p3 proposes": "has happened in event 4", "within 0 interventions": "expected at most 0",
		"settled": "have not healed",
	} {
		s.Task.Goals = []string{goal}
		require.ErrorContains(t, teach.Library{}.Check(s), expected)
	}
}
