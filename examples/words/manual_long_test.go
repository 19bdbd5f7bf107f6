//go:build long

package main

import (
	"bufio"
	"fmt"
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

	start := func(p *trio.Process, input string) *bufio.Reader {
		c := exec.CommandContext(t.Context(), program, p.File)
		c.Stdin, c.Stderr = strings.NewReader(input), t.Output()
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
	start(all[0], "")
	for i, p := range all[1:] {
		count, counts := answer(start(p, "hello\n"))
		require.Equal(t, i+1, count)
		require.Equal(t, fmt.Sprintf("map[hello:%d]", i+1), counts)
	}

	all = trio.BesideLiar(t, words{"hello": 7})
	start(all[0], "")
	start(all[1], "")
	count, counts := answer(start(all[2], "hello\n"))
	require.Equal(t, 1, count)
	require.Equal(t, "map[hello:1]", counts)
}
