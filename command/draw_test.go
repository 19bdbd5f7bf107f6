package command

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/draw"
)

// command carries out paxon with arguments.
func command(t *testing.T, args ...string) (status int, out, problems string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&stdout)
	root.SetErr(&stderr)
	status = shell.Run(context.Background(), root, args)
	return status, stdout.String(), stderr.String()
}

// tracedRun writes the trace of a run and gives its name.
func tracedRun(t *testing.T) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "run.ndjson")
	status, _, problems := command(t, "sim", "--seed", "42", "--trace", name)
	require.Zero(t, status, problems)
	return name
}

func TestDrawNumbersPages(t *testing.T) {
	trace := tracedRun(t)
	status, out, problems := command(t, "draw", trace)
	require.Zero(t, status, problems)
	names := strings.Fields(out)
	require.Greater(t, len(names), 1)
	require.Less(t, len(names), 20)
	require.Equal(t, draw.PageNames(strings.TrimSuffix(trace, ".ndjson")+".svg", len(names)), names)
	for _, name := range names {
		require.FileExists(t, name)
	}
}

func TestDrawOnePage(t *testing.T) {
	trace := tracedRun(t)
	name := filepath.Join(t.TempDir(), "one.svg")
	status, out, problems := command(t, "draw", trace, "--height", "0", "--out", name,
		"--title", "a <title>", "--process", "1,2", "--instance", "1,09", "--without", "none", "--compact")
	require.Zero(t, status, problems)
	require.Equal(t, name+"\n", out)
	page, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Contains(t, string(page), "a &lt;title&gt;")
	require.Contains(t, string(page), "p1 to p2: READ(L1,1.p1.1)")
	require.NotContains(t, string(page), "READ(L2,")
}

func TestDrawForALecture(t *testing.T) {
	trace := tracedRun(t)
	for flag, expected := range map[string]string{
		"--slides": "sends Prepare 1", "--no-legend": ">Prepare(L1,",
	} {
		status, out, problems := command(t, "draw", trace, "--instance", "1", "--words", "Lamport", flag)
		require.Zero(t, status, problems)
		var all []byte
		for name := range strings.FieldsSeq(out) {
			page, err := os.ReadFile(name)
			require.NoError(t, err)
			all = append(all, page...)
		}
		require.True(t, bytes.Contains(all, []byte(expected)), flag)
		require.False(t, bytes.Contains(all, []byte("READ")), flag)
		require.False(t, bytes.Contains(all, []byte(`class="legend"`)), flag)
	}
}

func TestDrawErrors(t *testing.T) {
	trace := tracedRun(t)
	bad := filepath.Join(t.TempDir(), "bad.ndjson")
	require.NoError(t, os.WriteFile(bad, []byte("{\"event\":\"heal\"}\nthis\n"), 0o644))
	for _, c := range []struct {
		args   []string
		status int
		says   string
	}{
		{[]string{}, shell.StatusUsage, "0 arguments: expected one, the trace"},
		{[]string{trace, trace}, shell.StatusUsage, "2 arguments: expected one"},
		{
			[]string{trace, "--without", "beats"},
			shell.StatusUsage,
			`--without: kind "beats": expected none, or`,
		},
		{[]string{trace, "--words", "raft"}, shell.StatusUsage, `words "raft": expected paper or lamport`},
		{[]string{trace, "--slides", "--width", "9"}, shell.StatusUsage, "--slides with --width or --height"},
		{
			[]string{trace, "--slides", "--without", "none"},
			shell.StatusFailure,
			"steps: expected at most 500",
		},
		{[]string{trace, "--process", "0"}, shell.StatusUsage, "process 0: expected"},
		{[]string{trace, "--process", "4294967297"}, shell.StatusUsage, "process 4294967297: expected"},
		{
			[]string{trace, "--from", "2s", "--to", "1s"},
			shell.StatusUsage,
			"expected an end after the beginning",
		},
		{[]string{trace, "--process", "7"}, shell.StatusFailure, "process p7: expected one of the trace's"},
		{[]string{trace, "--from", "9h"}, shell.StatusFailure, "nothing to draw"},
		{[]string{trace, "--out", filepath.Join(bad, "x.svg")}, shell.StatusFailure, "write the diagram"},
		{[]string{trace + "x"}, shell.StatusFailure, "read the trace"},
		{[]string{bad}, shell.StatusFailure, "bad.ndjson:2: "},
	} {
		status, out, problems := command(t, append([]string{"draw"}, c.args...)...)
		require.Equal(t, c.status, status, "%q: %s", c.args, problems)
		require.Contains(t, problems, c.says)
		require.Empty(t, out)
	}
}
