//go:build long

package command

import (
	"bytes"
	"context"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
)

// Without a name for it, the folder has one that is free.
func TestSimNamesTheFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"violation-broken-minority-0", "violation-broken-minority-0-2"} {
		var out bytes.Buffer
		root := newRootCommand(cli.Program{})
		root.SetOut(&out)
		root.SetErr(&out)
		status := shell.Run(context.Background(), root, []string{"sim", "--variant", "broken/minority"})
		require.Equal(t, shell.StatusFailure, status)
		require.Contains(t, out.String(), name+": why, shown by ")
		require.FileExists(t, filepath.Join(name, "README.txt"))
	}
}
