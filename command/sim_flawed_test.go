package command

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/sim"
)

func TestSimBrokenUsage(t *testing.T) {
	status, _, problems := simulated(t, "--variant", "broken/nothing")
	require.Equal(t, shell.StatusUsage, status)
	require.Contains(t, problems, "expected one of broken/")

	status, _, problems = simulated(t, "--variant", "broken/minority", "--processes", "5",
		"--steps", "1", "--seeds", "2")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, problems, "--processes 5", "a flag that is given counts")
	require.Contains(t, problems, sim.Termination)

	var out strings.Builder
	root := newRootCommand(cli.Program{})
	root.SetErr(&out)
	root.SetOut(&out)
	require.Equal(t, shell.StatusUsage,
		shell.Run(t.Context(), root, []string{"cluster", "--variant", "broken/minority", "none.txt"}))
	require.Contains(t, out.String(), "unknown variant")
}
