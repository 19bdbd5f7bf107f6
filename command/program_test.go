//go:build long

package command

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
)

// buildBallot builds the program of testdata/ballot as its author would, in a module of its own elsewhere.
func buildBallot(t *testing.T) (program string) {
	t.Helper()
	clone, err := filepath.Abs("..")
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join("testdata", "ballot"))))
	module, _, _ := strings.Cut(reflect.TypeFor[cli.Program]().PkgPath(), "/command")
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join(clone, name))
		require.NoError(t, err)
		own := strings.Replace(string(text), "module "+module+"\n",
			fmt.Sprintf("module ballot\n\nrequire %s v0.0.0\n\nreplace %s => %s\n", module, module, clone), 1)
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(own), 0o600))
	}
	build := exec.CommandContext(t.Context(), "go", "build", "-o", "ballot", ".")
	build.Dir, build.Env = dir, append(os.Environ(), "GOWORK=off")
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return filepath.Join(dir, "ballot")
}

// TestProgramOfOnesOwn has a program run its season with each kind of command, and another one refuse what
// is left.
func TestProgramOfOnesOwn(t *testing.T) {
	ballot := buildBallot(t)
	t.Run("commands", func(t *testing.T) { commandsOfOnesOwn(t, ballot) })
	t.Run("nodes", func(t *testing.T) { nodesOfOnesOwn(t, ballot) })
	t.Run("page", func(t *testing.T) { pageOfOnesOwn(t, ballot) }) // Last, because it moves the program.
}

// commandsOfOnesOwn runs simulated, searched and real processes.
func commandsOfOnesOwn(t *testing.T, ballot string) {
	t.Helper()
	dir := t.TempDir()
	lines := strings.Join(numbered(300), "\n")
	do := func(args string) (out string) {
		t.Helper()
		c := exec.CommandContext(t.Context(), ballot, strings.Fields(args)...)
		c.Dir = dir
		r := resultOf(t, c, lines)
		require.Zero(t, r.status, "%s: %s", args, r.stderr)
		return r.stdout
	}
	for _, c := range []struct{ args, want string }{
		{"variants", "│ fall+votes=3.2.2 "},
		{
			"sim --variant votes+fall --seeds 100 --part all",
			"│ fall+votes=3.2.2 │ register  │  100 │          0 │",
		},
		{"explore --variant votes", "complete: "},
		{
			"cluster --variant votes+spring --crash 1@50 --dir kept -",
			"300 lines, 12299 bytes, spring+votes=3.2.2",
		},
		{"torture --variant votes --duration 500ms --clients 3", "│ votes=3.2.2 │         1 │"},
		{
			"bench --variant votes --fsync on --outstanding 4 --duration 50ms --warm-up 10ms --repeat 1",
			"variant votes=3.2.2",
		},
	} {
		require.Contains(t, do(c.args), c.want, c.args)
	}

	r := paxon(t, lines, "cluster", "--dir", filepath.Join(dir, "kept"))
	require.Equal(t, shell.StatusUsage, r.status)
	require.Contains(t, r.stderr, "belongs to 3 processes of spring+votes=3.2.2: expected 3 of fall+spring")
	require.Contains(t, r.stderr, "paxon does not know spring+votes=3.2.2: another program, ")
}

// nodesOfOnesOwn runs the processes of a cluster one by one, and kills one of them.
func nodesOfOnesOwn(t *testing.T, ballot string) {
	t.Helper()
	m := startMachines(t)
	m.program = ballot
	for i, config := range m.configs {
		text, err := os.ReadFile(config)
		require.NoError(t, err)
		own := strings.Replace(string(text), "variant: paxos", "variant: votes+fall", 1)
		require.NoError(t, os.WriteFile(config, []byte(own), 0o600))
		m.start(t, i)
	}
	send := func(text string) {
		t.Helper()
		sent := resultOf(t, exec.CommandContext(t.Context(), m.program, "send", "--to", m.urls[1], text), "")
		require.Zero(t, sent.status, sent.stderr)
	}
	send("before")
	require.NoError(t, m.running[0].Process.Kill())
	require.Error(t, m.running[0].Wait())
	send("meanwhile")
	m.start(t, 0)
	tail := func() string {
		c := exec.CommandContext(t.Context(), m.program, "tail", "--no-follow", "--to", m.urls[0])
		return resultOf(t, c, "").stdout
	}
	require.Eventually(t, func() bool { return tail() == "before\nmeanwhile\n" },
		patience, 20*time.Millisecond)

	require.NoError(t, m.running[0].Process.Kill())
	require.Error(t, m.running[0].Wait())
	text, err := os.ReadFile(m.configs[0])
	require.NoError(t, err)
	exact := strings.Replace(string(text), "votes+", "votes=3.2.2+", 1)
	r := paxon(t, "", "node", "--config", write(t, exact))
	require.Equal(t, shell.StatusUsage, r.status)
	require.Contains(t, r.stderr, `:3: variant: "votes=3.2.2+fall": expected one of crash-stop, `)
	require.Contains(t, r.stderr, "another program, with seasons of its own, may know it")
	r = paxon(t, "", "node", "--config", m.configs[0]) // It has a season votes too, which is another one.
	require.Equal(t, shell.StatusUsage, r.status)
	require.Contains(t, r.stderr, `belongs to variant \"fall+votes=3.2.2\", not to variant \"fall+votes\"`)
	require.Contains(t, r.stderr, "paxon does not know fall+votes=3.2.2: another program, ")
}
