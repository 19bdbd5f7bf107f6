package judge_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
	"paxon/teach/stories"
)

func TestAdversary(t *testing.T) {
	right := strings.TrimSpace(solution(t, labs.All()[5]))
	link, err := teach.ParseLink(right)
	require.NoError(t, err)
	var file strings.Builder
	require.NoError(t, link.Schedule.Write(&file))
	changed := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(right) }
	for _, c := range []struct {
		answer, names string
		points        int
	}{
		{"http://127.0.0.1:7300/" + right, "has 5 interventions", 100},
		{file.String(), "has 5 interventions", 100},
		{right + ";crash,t1s,r1,p1", "has 5 interventions", 100},
		{changed("l1-3:3-1", "l1-3;cut,r1,l3-1", "=41", "=42"), "has 6 interventions", 93},
		{labs.Target, "fewer than two different values", 0},
		{changed("vY", "vX"), "fewer than two different values", 0},
		{changed(";start,t1.5ms,r4,p2", ""), "No process recovers", 0},
		{changed("t1.5ms,r4", "t9ms,r1"), "p2 recovers, but then answers just as a sound acceptor does", 0},
		{changed("=41", "=36"), "breaks its promise here, but the run ends without", 0},
		{changed("promise-lost", "minority"), `a run of "broken/minority"`, 0},
		{changed("r4,p2", "r4,p7"), "process 7: expected 1 to 3", 0},
		{right + strings.Repeat(";heal,r1", 1000), "1005 interventions: expected at most 1000", 0},
		{file.String() + strings.Repeat(" ", 1<<20), "bytes: expected at most 1048576", 0},
		{"hello", "copy the whole link again", 0},
	} {
		r := judge.Lab6(judge.Options{}, labs.Goal{}, c.answer)
		assert.Contains(t, r.Verdict.Text+r.Verdict.Output, c.names)
		assert.Equal(t, c.points > 0, r.Verdict.Passed, c.names)
		assert.Equal(t, c.points, points(r, 6), c.names)
		opened := new(teach.Desk).Handle(teach.Request{
			Op:      "load",
			Content: &teach.Content{Verdict: &r.Verdict},
		})
		assert.Empty(t, opened.Notice)
	}
}

func TestEachLabHasHoursAndAStory(t *testing.T) {
	all, err := stories.All()
	require.NoError(t, err)
	for _, l := range labs.All() {
		its := func(s teach.Story) bool { return s.Name == l.Story }
		assert.True(t, slices.ContainsFunc(all, its), l.Story)
		files, err := l.Files()
		require.NoError(t, err)
		assert.Regexp(t, `about [1-9] hour.*paxon teach `+l.Story, string(files["README.md"]))
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(text)
}

func points(r judge.Result, lab int) (sum int) {
	for _, m := range r.Marks(lab) {
		sum += m.Points
	}
	return sum
}

func solution(t *testing.T, l labs.Lab) string {
	t.Helper()
	return read(t, filepath.Join("..", "testdata", l.Package(), l.File))
}
