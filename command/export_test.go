package command

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

func TestExportShiViz(t *testing.T) {
	trace := tracedRun(t)
	status, log, problems := command(t, "export", "--format", "shiviz", trace)
	require.Zero(t, status, problems)
	require.Contains(t, log, "31.508 ms broadcast \"m1…\"\np3 {\"p3\":")
	require.NotContains(t, log, "HEARTBEAT")

	name := filepath.Join(t.TempDir(), "run.log")
	status, out, problems := command(t, "export", "--format", "shiviz", trace, "--out", name)
	require.Zero(t, status, problems)
	require.Empty(t, out)
	written, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Equal(t, log, string(written))

	status, all, problems := command(t, "export", "--format", "shiviz", trace, "--without", "none")
	require.Zero(t, status, problems)
	require.Contains(t, all, "HEARTBEAT")
}

func TestExportErrors(t *testing.T) {
	trace := tracedRun(t)
	bad := filepath.Join(t.TempDir(), "bad.ndjson")
	require.NoError(t, os.WriteFile(bad, []byte("{}\n"), 0o644))
	name := filepath.Join(t.TempDir(), "run.log")
	for _, c := range []struct {
		args   []string
		status int
		says   string
	}{
		{[]string{}, shell.StatusUsage, "0 arguments: expected one, the trace"},
		{[]string{trace}, shell.StatusUsage, `--format "": expected shiviz`},
		{[]string{trace, "--format", "dot"}, shell.StatusUsage, `--format "dot": expected shiviz`},
		{[]string{trace, "--format", "shiviz", "--without", "x"}, shell.StatusUsage, "--without: kind"},
		{[]string{trace + "x", "--format", "shiviz"}, shell.StatusFailure, "read the trace"},
		{[]string{bad, "--format", "shiviz", "--out", name}, shell.StatusFailure, "bad.ndjson:1: event"},
		{[]string{trace, "--format", "shiviz", "--out", bad + "/x"}, shell.StatusFailure, "not a directory"},
	} {
		status, _, problems := command(t, append([]string{"export"}, c.args...)...)
		require.Equal(t, c.status, status, "%q: %s", c.args, problems)
		require.Contains(t, problems, c.says)
		require.NoFileExists(t, name)
	}
}
