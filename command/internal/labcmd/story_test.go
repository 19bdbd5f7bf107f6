package labcmd

import (
	"context"
	"encoding/json"
	"io"
	"net/url"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// linksOfTask are the URL of a story's task, and those of an attempt that has done nothing and of a solution.
func linksOfTask(t *testing.T, name string) (task, idle, solved string) {
	t.Helper()
	s, err := storyOf(name)
	require.NoError(t, err)
	task = "https://example.org/#story=" + name + "&step=99"
	var desk teach.Desk
	after := func(q teach.Request) string {
		require.Empty(t, desk.Handle(q).Notice)
		return task + "&" + desk.Handle(teach.Request{Op: "link", Number: 1}).Link
	}
	content := &teach.Content{Stories: []teach.Story{*s}}
	idle = after(teach.Request{Op: "load", Content: content, Text: "story=" + name + "&step=99"})
	return task, idle, after(teach.Request{Op: "solve"})
}

func storyGrade(story string, submissions ...string) Grade {
	limits := Limits{Memory: 1024, Timeout: time.Hour}
	return Grade{Limits: limits, Story: story, JSON: true, Submissions: submissions}
}

// storyPoints grades one submission, and demands one JSON document.
func storyPoints(t *testing.T, story, path string) int {
	t.Helper()
	var out strings.Builder
	require.NoError(t, storyGrade(story, path).Run(t.Context(), &out, io.Discard), out.String())
	var r row
	require.NoError(t, json.Unmarshal([]byte(out.String()), &r))
	return *r.Points
}

func TestAHomeworkOfSeveralTasks(t *testing.T) {
	const first, second, unsolved = "no-failure", "decision-stays", "copy-fails"
	_, _, a := linksOfTask(t, first)
	task, idle, b := linksOfTask(t, second)
	both := "Task #1: " + a + "\n2. <" + b + ">.\nAda"
	storyless := regexp.MustCompile(`story=[\w-]+&step=99&`)
	for name, files := range map[string][]string{
		"one file":      {"ada/all.txt", both},
		"reversed":      {"ada/all.txt", b + " " + a},
		"attempts":      {"ada/all.txt", strings.Join([]string{task, idle, a, b, idle}, "\n")},
		"wrapped":       {"ada/all.txt", regexp.MustCompile(".{7}").ReplaceAllString(both, "$0\n> ")},
		"encoded":       {"ada/all.txt", url.QueryEscape(a) + "\n" + url.QueryEscape(b)},
		"no story":      {"ada/all.txt", storyless.ReplaceAllString(both, "")},
		"a file each":   {"ada/1.txt", a, "ada/2.txt", b},
		"with link.txt": {"ada/link.txt", a, "ada/link2.txt", b},
		"beside labs": {
			"ada/all.txt", both, "ada/lab1/a.go", "package lab1", "ada/lab6/schedule.json", "{}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			ada := filepath.Join(saved(t, files...), "ada")
			assert.Equal(t, 100, storyPoints(t, first, ada))
			assert.Equal(t, 100, storyPoints(t, second, ada))
			assert.Zero(t, storyPoints(t, unsolved, ada))
		})
	}
}

func TestANoteSaysWhatIsWrongWithALink(t *testing.T) {
	const long = "#story=no-failure&run=paxos&at=10001"
	_, _, other := linksOfTask(t, "copy-fails")
	for link, note := range map[string]string{
		other: `a link of the story "copy-fails": expected one of no-failure`,
		long:  "a run of 10001 events: expected at most 10000",
	} {
		g, err := newGrading(storyGrade("no-failure"))
		require.NoError(t, err)
		assert.EqualError(t, g.solves(link), note)
	}
}

// With one submission at a time, the first row interrupts the run before the second is begun.
func TestAnInterruptedClassKeepsItsRows(t *testing.T) {
	_, _, solved := linksOfTask(t, "no-failure")
	path := filepath.Join(saved(t, "ada.txt", solved), "ada.txt")
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	rows := 0
	out := writerFunc(func(p []byte) (int, error) {
		interrupt()
		assert.Contains(t, string(p), `"score":100,`)
		rows++
		return len(p), nil
	})
	err := storyGrade("no-failure", path, path, path).Run(ctx, out, io.Discard)
	assert.ErrorContains(t, err, "1 of 3 submissions have their rows")
	assert.Equal(t, 1, rows)
}
