// Package transcripts_test shows each seam of the broadcast at work, and a feed, on simulated processes.
//
// A file in testdata is a script in the language of teach/stories/README.md. The indented lines below
// an order are what has happened during it. The flag -rewrite records them, and a diff then shows what a
// change does to the protocol.
package transcripts_test

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

var rewrite = flag.Bool("rewrite", false, "rewrite the indented lines in testdata")

const indent = "    "

func TestTranscripts(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			script, err := os.ReadFile(file)
			require.NoError(t, err)
			played := play(t, string(script))
			if *rewrite {
				require.NoError(t, os.WriteFile(file, []byte(played), 0o600))
				return
			}
			require.Equal(t, string(script), played, "if the change is meant, run bash .ci/renew")
		})
	}
}

// play carries out a script, and returns it with the events of this run. The line "show: A, B" selects the
// events that contain A or B, from there on. The line "start: LINK" opens the run of a link.
func play(t *testing.T, script string) string {
	t.Helper()
	lines := slices.DeleteFunc(slices.Collect(strings.Lines(script)), func(line string) bool {
		return strings.HasPrefix(line, indent)
	})
	story := teach.Story{Name: t.Name()}
	for _, line := range lines {
		if order, is := orderOf(line); is {
			story.Steps = append(story.Steps, teach.Step{Orders: []string{order}})
		} else if link, is := strings.CutPrefix(line, "start: "); is {
			story.Start = strings.TrimSpace(link)
		}
	}
	scenes, err := teach.Library{}.Stage(story)
	require.NoError(t, err, "if the change is meant, edit that order of the script")
	var played strings.Builder
	var shown []string
	for _, line := range lines {
		played.WriteString(line)
		if list, is := strings.CutPrefix(line, "show: "); is {
			shown = strings.Split(strings.TrimSpace(list), ", ")
		} else if _, is := orderOf(line); is {
			played.WriteString(events(scenes[0], shown))
			scenes = scenes[1:]
		}
	}
	return played.String()
}

// orderOf returns the order in a line, as teach.Step has it.
func orderOf(line string) (order string, is bool) {
	switch key, rest, _ := strings.Cut(strings.TrimSpace(line), ": "); key {
	case "do":
		return rest, true
	case "until", "expect":
		return key + " " + rest, true
	}
	return "", false
}

// events has an indented line for each event of a scene that contains one of the texts.
func events(s teach.Scene, shown []string) string {
	var lines strings.Builder
	for event := s.From + 1; event <= s.To; event++ {
		for _, clause := range s.Run.Clauses(event) {
			if slices.ContainsFunc(shown, func(text string) bool { return strings.Contains(clause, text) }) {
				lines.WriteString(indent + clause + "\n")
			}
		}
	}
	return lines.String()
}
