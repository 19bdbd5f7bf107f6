//go:build long

package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/internal/trio"
)

// TestManual builds the program of docs/machines.md and runs it three times. The last process gets its word
// after the input of the others has ended. Then it runs beside a liar.
func TestManual(t *testing.T) {
	page, err := os.ReadFile("../../docs/machines.md")
	require.NoError(t, err)
	found := regexp.MustCompile("(?s)## An application in 25 lines\n.*?```go\n(.*?\n\\)\n(.*?))```").
		FindSubmatch(page)
	require.NotNil(t, found)
	require.LessOrEqual(t, len(regexp.MustCompile(`.+`).FindAll(found[2], -1)), 25)
	program := filepath.Join(t.TempDir(), "words")
	require.NoError(t, os.WriteFile(program+".go", found[1], 0o644))
	said, err := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s", "-o", program, program+".go").
		CombinedOutput()
	require.NoError(t, err, "%s", said)

	start := func(p *trio.Process, input io.Reader) *bufio.Reader {
		c := exec.CommandContext(t.Context(), program, p.File)
		c.Stdin, c.Stderr = input, t.Output()
		out, err := c.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, c.Start())
		t.Cleanup(func() { require.ErrorContains(t, c.Wait(), "killed") })
		return bufio.NewReader(out)
	}
	answer := func(out *bufio.Reader) (count int, counts string) {
		_, err := fmt.Fscan(out, &count, &counts)
		require.NoError(t, err)
		return count, counts
	}
	all := trio.Configure(t)
	late, typed, err := os.Pipe()
	require.NoError(t, err)
	defer late.Close()
	defer typed.Close()
	start(all[0], nil)
	second := start(all[1], strings.NewReader("hello\n"))
	third := start(all[2], late) // Nothing is answered before all founders run.
	count, counts := answer(second)
	require.Equal(t, 1, count)
	require.Equal(t, "map[hello:1]", counts)
	_, err = typed.WriteString("hello\n")
	require.NoError(t, err)
	count, counts = answer(third)
	require.Equal(t, 2, count)
	require.Equal(t, "map[hello:2]", counts)

	all = trio.BesideLiar(t, words{"hello": 7})
	start(all[0], nil)
	start(all[1], nil)
	count, counts = answer(start(all[2], strings.NewReader("hello\n")))
	require.Equal(t, 1, count)
	require.Equal(t, "map[hello:1]", counts)
}
