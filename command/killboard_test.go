package command

import (
	"bytes"
	"testing"

	"paxon/command/internal/cli"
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
