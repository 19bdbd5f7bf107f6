package stories_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
	"paxon/teach/stories"
)

const sampleLecture = `Title: Ω
parts:
  - story: A
    minutes: 5
    notes: >
      One.
      Two.

  - {STORY: b, minutes: 10} # A comment.
`

var twoStories = []teach.Story{{Name: "a"}, {Name: "b"}}

func TestLectureIsReadHoweverItIsSaved(t *testing.T) {
	expected := teach.Lecture{
		Title: "Ω",
		Parts: []teach.Part{{Story: "a", Minutes: 5, Notes: "One. Two."}, {Story: "b", Minutes: 10}},
	}
	files := savings(sampleLecture)
	files["no-break spaces"] = strings.Replace(sampleLecture, ": ", ":\u00a0", 3)
	for name, text := range files {
		got, err := stories.ReadLecture(name, []byte(text), twoStories)
		if err != nil || !reflect.DeepEqual(got, expected) {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}

func TestMistakesOfALecture(t *testing.T) {
	for _, m := range [][3]string{
		{sampleLecture, "# Nothing.", ": line 1: the file is empty"},
		{sampleLecture, "text", ": line 1: a value without a key"},
		{sampleLecture, "title: T\nparts: []", ": line 2: no parts"},
		{"Ω", "Paxos: a lecture", ": line 1: "},
		{"Ω", "[a]", ": line 1: a YAML sequence"},
		{"Ω", strings.Repeat("a", 64<<10), " has more than 64 KiB"},
		{"story: A", "story: c", `: line 3: the story "c": expected one of a, b`},
		{"minutes: 5", "minutes:", ": line 3: no value for minutes"},
		{"minutes: 5", "minutes: 0", `: line 4: minutes: "0"`},
		{"minutes: 5", "minutes: 601", `: line 4: minutes: "601"`},
		{"minutes: 5", "minutes: 2.5", `: line 4: minutes: "2.5"`},
		{"story: A", "slides: joke", `: line 3: slides: "joke": expected one of problem,`},
		{"story: A", "story:", ": line 3: a part: expected either a story or slides"},
		{"notes", "slides", ": line 3: a part: expected either a story or slides"},
		{"notes", "note", `: line 5: the key "note"`},
		{"notes", "Story", `: line 5: the key "story"`},
		{"# A comment.", "\n---\ntitle: T", ": line 11: a second document"},
	} {
		text := strings.Replace(sampleLecture, m[0], m[1], 1)
		_, err := stories.ReadLecture("l.yaml", []byte(text), twoStories)
		expectError(t, err, "l.yaml"+m[2])
	}
}

func TestANoBreakSpaceIsNamed(t *testing.T) {
	for old, wrong := range map[string]string{
		"- story": "-\u00a0story", "minutes: 5": "minutes\u00a0: 5", "minutes: 10": "minutes:\u00a010",
	} {
		text := strings.Replace(sampleLecture, old, wrong, 1)
		_, err := stories.ReadLecture("l.yaml", []byte(text), twoStories)
		require.ErrorContains(t, err, "has the character U+00A0")
	}
}

func lecture(tb testing.TB) teach.Lecture {
	tb.Helper()
	known, err := stories.All()
	require.NoError(tb, err)
	all, err := stories.Lectures(known)
	require.NoError(tb, err)
	return all[slices.IndexFunc(all, func(l teach.Lecture) bool { return l.Name == stories.MainLecture })]
}

func TestEachLectureFillsItsTime(t *testing.T) {
	lectures, err := stories.Lectures(all(t))
	require.NoError(t, err)
	minutes := map[string]int{}
	for _, l := range lectures {
		require.NotContains(t, []string{l.Summary, l.Before, l.After}, "", l.Name)
		for _, p := range l.Parts {
			require.NotEmpty(t, p.Notes, "%s: %s%s", l.Name, p.Story, p.Slides)
			minutes[l.Name] += p.Minutes
		}
	}
	require.Equal(t, map[string]int{"45": 45, "90": 90, "week-1": 90, "week-2": 90, "caspaxos": 75}, minutes)
	require.Equal(t, lectures[1], lecture(t))
}

func FuzzReadLecture(f *testing.F) {
	f.Add([]byte(sampleLecture))
	f.Add([]byte("%YAML 1.2\n---\n? title\n: &a !!str T\nparts:\n-\n- *a\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if l, err := stories.ReadLecture("l.yaml", data, twoStories); err != nil {
			expectError(t, err, "l.yaml")
		} else if len(l.Parts) == 0 || l.Parts[0].Minutes < 1 {
			t.Errorf("an empty lecture was accepted: %+v", l)
		}
	})
}

func TestADeepLectureIsRefused(t *testing.T) {
	text := "title: " + strings.Repeat("[", 5000) + strings.Repeat("]", 5000)
	_, err := stories.ReadLecture("deep.yaml", []byte(text), nil)
	if want := "deep.yaml: line 1: more than 64 levels"; err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}
