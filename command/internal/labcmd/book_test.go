package labcmd

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// bookOf is the book of a class of three.
func bookOf(t *testing.T, o Grade) (*book, *strings.Builder) {
	t.Helper()
	g := &grading{Grade: o, places: []*place{{name: "ada"}, {name: "bobby"}, {name: "cy"}}}
	out := &strings.Builder{}
	b, err := g.openBook(out)
	require.NoError(t, err)
	t.Cleanup(b.discard)
	return b, out
}

func enter(t *testing.T, b *book, n int) {
	t.Helper()
	r := row{Submission: []string{"ada", "bobby", "cy"}[n], Lab: 1, Points: new(90), Most: 100}
	require.NoError(t, b.enter(n, r))
}

func textOf(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(content)
}

const headings = "submission,lab,points,of,hints,note,student\n"

func TestRowsAppearInOrderAsTheyFinish(t *testing.T) {
	b, out := bookOf(t, Grade{})
	enter(t, b, 0)
	enter(t, b, 2)
	assert.Equal(t, headings+"ada,1,90,100,0,,\n", out.String())
	enter(t, b, 1)
	all := headings + "ada,1,90,100,0,,\nbobby,1,90,100,0,,\ncy,1,90,100,0,,\n"
	assert.Equal(t, all, out.String())
	require.NoError(t, b.complete())
	assert.Equal(t, all, out.String())
}

func TestAnInterruptionKeepsFinishedRowsAndEarlierGrades(t *testing.T) {
	name := filepath.Join(saved(t, "g.csv", "earlier"), "g.csv")
	b, out := bookOf(t, Grade{Out: name})
	enter(t, b, 0)
	enter(t, b, 2)
	err := b.abandon(context.Canceled)
	b.discard()
	aside, _ := filepath.Glob(name + "-*")
	require.Len(t, aside, 1)
	assert.ErrorContains(t, err, "2 of 3 submissions have their rows in "+aside[0])
	assert.Equal(t, headings+"ada,1,90,100,0,,\ncy,1,90,100,0,,\n", textOf(t, aside[0]))
	assert.Equal(t, "ada     90 of 100\ncy      90 of 100\n", out.String())
	assert.Equal(t, "earlier", textOf(t, name))
}

type writerFunc func(p []byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }

func TestTheFileIsCompletedWithoutAReaderOfTheSummary(t *testing.T) {
	name := filepath.Join(t.TempDir(), "g.csv")
	b, _ := bookOf(t, Grade{Out: name})
	b.out = writerFunc(func([]byte) (int, error) { return 0, syscall.EPIPE })
	for n := range 3 {
		enter(t, b, n)
	}
	require.ErrorIs(t, b.complete(), syscall.EPIPE)
	assert.Equal(t, 4, strings.Count(textOf(t, name), "\n"))
}
