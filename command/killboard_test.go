package command

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/killboardcmd"
	"paxon/command/internal/shell"
)

// killboardOf carries out "paxon killboard" with arguments.
func killboardOf(t *testing.T, args ...string) (status int, out, problems string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&stdout)
	root.SetErr(&stderr)
	status = shell.Run(t.Context(), root, append([]string{"killboard"}, args...))
	return status, stdout.String(), stderr.String()
}

func TestKillboardPrints(t *testing.T) {
	t.Parallel()
	status, out, problems := killboardOf(t, "--part", "retransmit")
	require.Zero(t, status, problems)
	require.Contains(t, out, "retransmit/never-retransmits")
	require.Contains(t, out, "each message is sent once")
	require.Contains(t, out, "13 broken parts, no survivors.")
	require.Contains(t, out, "seeds: at most ")

	status, out, problems = killboardOf(t, "--part", "retransmit", "--markdown")
	require.Zero(t, status, problems)
	require.Contains(t, out, "# The kill board")
	require.Contains(t, out, "| retransmit/ignores-cancel | a cancelled message is still sent | trap 7 |")

	status, out, problems = killboardOf(t, "--only", "retransmit/gives-up", "--json")
	require.Zero(t, status, problems)
	var rows []killboardcmd.Row
	require.NoError(t, json.Unmarshal([]byte(out), &rows))
	require.Len(t, rows, 1)
	require.True(t, rows[0].Killed)
	require.NotEmpty(t, rows[0].Verdicts)
}

func TestKillboardUsage(t *testing.T) {
	for args, expected := range map[string]string{
		"--only nothing":            `--only "nothing": expected a broken part, such as `,
		"--only nothing --part tob": `--only "nothing": expected a broken part of --part tob, such as `,
		"--part nothing":            `--part "nothing": expected one of register,`,
		"--budget -1":               "--budget -1: expected at least 0",
		"--json --markdown":         "--json with --markdown: expected one of them",
		"extra":                     `argument "extra": expected none`,
	} {
		status, _, problems := killboardOf(t, strings.Fields(args)...)
		require.Equal(t, shell.StatusUsage, status, "%s: %s", args, problems)
		require.Contains(t, problems, expected)
	}
}
