package command

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

const ownStory = `# Alone

One proposal.

## It is decided

p1 proposes X.

    do: open paxos consensus
    do: p1 proposes X
    until: p1 decides X

## Now you

Crash p2.
`

// course makes a directory with the files of a teacher.
func course(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{
		"mine/alone/story.md":                 {Data: []byte(ownStory)},
		"changed/duelling-proposers/story.md": {Data: []byte(ownStory)},
		"untrue/story.md":                     {Data: []byte(strings.Replace(ownStory, "X\n", "Y\n", 1))},
		"search/schedule.txt":                 {},

		"lecture.yaml": {Data: []byte("title: Week one\nparts: [{story: alone, minutes: 5}]\n")},
	}))
	return dir
}

// teachIn runs the command teach of a program in a directory, with further variables.
func teachIn(t *testing.T, program, dir, args string, variables ...string) result {
	t.Helper()
	c := exec.CommandContext(t.Context(), program, strings.Fields("teach "+args)...)
	c.Dir, c.Env = dir, append(os.Environ(), variables...)
	return resultOf(t, c, "")
}

func TestTeachLists(t *testing.T) {
	r := teachIn(t, program, course(t), "--list --stories mine --stories changed", "PATH=")
	require.Zero(t, r.status, r.stderr)
	require.Regexp(t, `^Your stories:\n  alone +Alone\n  duelling-proposers +Alone\n`, r.stdout)
	require.Equal(t, 1, strings.Count(r.stdout, "duelling-proposers"), "the built-in one is replaced")
}
