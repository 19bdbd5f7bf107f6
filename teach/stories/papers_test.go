package stories_test

import (
	"html"
	"strings"
	"testing"

	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/stories"
)

func papers(tb testing.TB, l teach.Lecture, known []teach.Story) (handout, notes string) {
	tb.Helper()
	files, err := stories.Printer{}.Papers(l, known)
	if err != nil {
		tb.Fatal(err)
	}
	return string(files["handout.html"]), string(files["notes.html"])
}

func lectureOf(known ...teach.Story) (l teach.Lecture) {
	for _, s := range known {
		l.Parts = append(l.Parts, teach.Part{Story: s.Name, Minutes: 35})
	}
	return l
}

func TestOnlyTheNotesHaveTheFirstAnswers(t *testing.T) { checkWhoHasAnswers(t, all(t)[:6]) }

func checkWhoHasAnswers(t *testing.T, known []teach.Story) {
	t.Helper()
	handout, notes := papers(t, lectureOf(known...), known)
	if !strings.Contains(notes, "0:35–1:10") {
		t.Error("the notes lack the time of the second part")
	}
	sheets, pages := strings.Split(handout, "<section")[1:], strings.Split(notes, "<section")[1:]
	for n, s := range known {
		task := strings.Split(sheets[len(known)], "<li>")[n+1]
		marks := strings.NewReplacer("<em>", "*", "</em>", "*")
		sheet := html.UnescapeString(marks.Replace(sheets[n] + task))
		page := html.UnescapeString(marks.Replace(pages[n]))
		expect := func(text string, public bool) {
			if strings.Contains(sheet, text) != public || !strings.Contains(page, text) {
				t.Errorf("%s: expected %q in the notes; in the handout: %v", s.Name, text, public)
			}
		}
		expect(`href="index.html#story=`+s.Name+`&words=paper"`, true)
		expect(`<img src="data:image/svg+xml;base64,`, true)
		expect(s.Task.Text, true)
		expect(s.Task.How, false)
		for _, step := range s.Steps {
			for _, a := range step.Answers {
				expect(step.Text, true)
				expect(a.Why, false)
			}
		}
	}
}

func TestPapersEscapeTextAndTakeAnEmptyRun(t *testing.T) {
	s := teach.Story{Name: "a", Steps: []teach.Step{
		{Text: "*One* <b> `1 < 2`\n\nTwo", Orders: []string{"open paxos consensus"}},
	}}
	handout, notes := papers(t, lectureOf(s), []teach.Story{s})
	const expected = "<em>One</em> &lt;b&gt; <code>1 &lt; 2</code><br>Two"
	if !strings.Contains(handout, expected) || !strings.Contains(notes, expected) {
		t.Errorf("expected %s in both papers", expected)
	}
}

func TestAHandoutSaysNothingTwice(t *testing.T) {
	s := teach.Story{
		Name:  "a",
		Steps: []teach.Step{{Text: "The step.", Orders: []string{"open paxos consensus"}}},
		Task:  teach.Task{Text: "The homework."},
	}
	files, err := stories.Printer{Words: tell.Lamport}.Papers(lectureOf(s, s), []teach.Story{s})
	if err != nil {
		t.Fatal(err)
	}
	for text, expected := range map[string]int{"The step.": 1, "The homework.": 1, "slots slot": 0} {
		if n := strings.Count(string(files["handout.html"]), text); n != expected {
			t.Errorf("the handout has %q %d times: expected %d", text, n, expected)
		}
	}
}

func TestPapersRefuseUnknownAndBrokenStories(t *testing.T) {
	s := teach.Story{Name: "c", Steps: []teach.Step{{Orders: []string{"heal"}}}}
	_, err := stories.Printer{}.Papers(lectureOf(s), twoStories)
	expectError(t, err, `the story "c": expected one of a, b`)
	_, err = stories.Printer{}.Papers(lectureOf(s), []teach.Story{s})
	expectError(t, err, "story c, step 1")
}

func BenchmarkPapers(b *testing.B) {
	for b.Loop() {
		papers(b, lecture(b), all(b))
	}
}
