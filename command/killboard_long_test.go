//go:build long

package command

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/killboardcmd"
	"paxon/command/internal/shell"
)

func TestKillboardSurvivor(t *testing.T) {
	status, out, problems := killboardOf(t, "--only", "composition/holes-stay", "--budget", "1")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, out, "1 broken parts, 1 survivors.")
	require.Contains(t, problems, "1 of 1 broken parts survive, first of them composition/holes-stay")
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
