package command

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/seasons/catalog"
)

// listed runs paxon variants and gives what it prints.
func listed(t *testing.T, args ...string) string {
	t.Helper()
	var out, problems bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&out)
	root.SetErr(&problems)
	require.Zero(t, shell.Run(t.Context(), root, append([]string{"variants"}, args...)), problems.String())
	require.Empty(t, problems.String())
	return out.String()
}

func TestVariantsForPeople(t *testing.T) {
	t.Parallel()
	out := listed(t)
	for _, e := range append(catalog.Variants(), catalog.Family()...) {
		require.Contains(t, out, "│ "+e.Name+" ")
	}
	require.Contains(t, out, "4 steps, 2 forces")
	require.Contains(t, out, "2 steps, 1 force ")
	require.Contains(t, out, "stable: 2 steps, 1 force")
	require.Contains(t, out, "(default)")
	require.Regexp(t, `│ fall\+spring +│ production `, out)
	require.Regexp(t, `│ cheap\+fall\+spring +│ experimental `, out)
	require.Regexp(t, `│ vertical +│ for teaching `, out)
}

func TestVariantsTakesNoArguments(t *testing.T) {
	root := newRootCommand(cli.Program{})
	root.SetErr(&bytes.Buffer{})
	require.Equal(t, shell.StatusUsage, shell.Run(t.Context(), root, []string{"variants", "x"}))
}
