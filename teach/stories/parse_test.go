package stories_test

import (
	"reflect"
	"strings"
	"testing"

	"paxon/teach"
	"paxon/teach/stories"
)

const sample = `# Ω, at last

A summary
in two lines.

## Start

First.

Second.

    do: open paxos consensus
    do: p1 proposes X
    notes: One.
    notes: Two.

## Ask

Which value?

    until: p2 sends ackREAD 1: ⊥
    expect: safe
    mark: p2
    wrong: Y
    right: X | It is the only one.
    beside: yes

## Now you

Crash p2.

    from: Ask
    keep: yes
    goal: p2 crashes
    do: p2 crashes
    goal: never p1 crashes | p1 stays up
    hint: Tap p2.
    how: p2 goes down.
`

func TestEveryKeyIsReadHoweverTheFileIsSaved(t *testing.T) {
	expected := teach.Story{
		Name: "ω-at-last", Title: "Ω, at last", Summary: "A summary in two lines.", Group: "Your stories",
		Minutes: 4,
		Steps: []teach.Step{
			{
				Heading: "Start", Text: "First.\n\nSecond.", Notes: "One. Two.",
				Orders: []string{"open paxos consensus", "p1 proposes X"},
			},
			{
				Heading: "Ask", Text: "Which value?",
				Orders:  []string{"until p2 sends ackREAD 1: ⊥", "expect safe"},
				Answers: []teach.Answer{{Text: "Y"}, {Text: "X", Right: true, Why: "It is the only one."}},
				Marks:   []string{"p2"}, Beside: true,
			},
		},
		Task: teach.Task{
			Text: "Crash p2.", From: 1, Keep: true,
			Goals: []string{"p2 crashes", "never p1 crashes"}, Aims: []string{"p2 crashes", "p1 stays up"},
			Solution: []string{"p2 crashes"}, Hints: []string{"Tap p2."}, How: "p2 goes down.",
		},
	}
	files := savings(sample)
	files["tabs"] = strings.ReplaceAll(sample, "    ", "\t")
	files["other case"] = strings.NewReplacer("do:", "DO :", "open", "Open", "yes", "Yes", "safe", "SAFE",
		"Now you", "NOW YOU", "from: Ask", "From: ask").Replace(sample)
	for name, text := range files {
		if got := readOne(t, folder("story.md", text)); !reflect.DeepEqual(got, expected) {
			t.Errorf("%s: got %+v\nexpected %+v", name, got, expected)
		}
	}
}

func TestCommentsAreSkippedAndListsAreKept(t *testing.T) {
	text := "<!-- A note\n## for the author -->\n" + strings.NewReplacer(
		"First.", "<!-- a --> First <!-- b -->`<!--`:\n- one\n- two\n\n1. three\n2) four",
		"proposes X", "proposes X <!-- c -->",
	).Replace(sample)
	step := readOne(t, folder("story.md", text)).Steps[0]
	const expected = "First `<!--`:\n\n- one\n\n- two\n\n1. three\n\n2) four\n\nSecond."
	if step.Text != expected || step.Orders[1] != "p1 proposes X" {
		t.Errorf("got %q and %q, expected %q", step.Text, step.Orders, expected)
	}
}

var mistakes = []struct{ old, wrong, expected string }{
	{sample, "", "line 1: the file is empty"},
	{"# Ω", "Ω", `line 1: "Ω, at last": expected the title`},
	{"in two lines.", "    do: heal", `line 4: the key "do" is in no step`},
	{"## Start", "## Now you", "line 6: the task comes too early"},
	{"do: open paxos consensus", "do: heal", "line 6: the first step has no run"},
	{"    do: p1", "do: p1", `line 13: "do: p1 proposes X" is not indented`},
	{"do: p1", "p1", `line 13: "p1 proposes X": expected a key`},
	{"Second.", "<!-- todo", "line 10: a comment without an end"},
	{"## Ask", "### Ask", `line 17: "### Ask": expected the heading`},
	{"Which value?", "", `line 17: "Ask" has no text`},
	{"right:", "wrong:", "line 17: all answers"},
	{"mark:", "goal:", `line 23: the key "goal" in a step`},
	{"right: X", "right:", "line 25: the answer is empty"},
	{"beside: yes", "beside: left", `line 26: beside: "left": expected yes or no`},
	{"## Now you", "## End", "line 28: the story ends without a task"},
	{"do: p2 crashes", "", "line 28: the task has goals and no solution"},
	{"from: Ask", "from: Asks", `line 32: from: "Asks"`},
	{"## Start", "## Ask", "line 32: several steps"},
	{"goal: p2", "goal: Then p2", `line 34: "then p2 crashes" follows no event`},
	{"goal: never", "goal: then never", `line 36: "then never p1 crashes": expected a pattern`},
	{"keep:", "mark:", `line 33: the key "mark" in the task`},
}

func TestMistakesAreNamedByFileAndLine(t *testing.T) {
	for _, m := range mistakes {
		_, err := stories.Read(folder("a/story.md", strings.Replace(sample, m.old, m.wrong, 1)))
		expectError(t, err, "a/story.md: "+m.expected)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(sample)
	for _, m := range mistakes {
		f.Add(strings.Replace(sample, m.old, m.wrong, 1))
	}
	f.Fuzz(func(t *testing.T, text string) {
		read, err := stories.Read(folder("story.md", text))
		if err != nil {
			expectError(t, err, "story.md")
			return
		}
		if s := read[0]; s.Name == "" || s.Title == "" || s.Task.Text == "" || s.Task.From >= len(s.Steps) {
			t.Errorf("an incomplete story was accepted: %+v", s)
		}
	})
}
