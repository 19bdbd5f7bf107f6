//go:build unix

package command

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

func TestMemoryFormat(t *testing.T) {
	dir := t.TempDir()
	file, segments := filepath.Join(dir, "node.yaml"), filepath.Join(dir, "memory")
	require.NoError(t, os.WriteFile(file, []byte("cluster: demo\nprocess: 1\nvariant: grant\n"+
		"dir: "+filepath.Join(dir, "1")+"\nmemory: "+segments+"\nlimits: {payloadBytes: 1MiB}\n"+
		"api: 127.0.0.1:0\npeers: {1: \"127.0.0.1:0\"}\n"), 0o644))
	for _, step := range []struct {
		args   string
		status int
		says   string
	}{
		{"check --config " + file, shell.StatusUsage, "has no segments"},
		{"memory format", shell.StatusUsage, "no --config"},
		{"memory format --size much --config " + file, shell.StatusUsage, "expected a number of bytes"},
		{"memory format --segments 0 --config " + file, shell.StatusUsage, "expected 1 to 9"},
		{"memory format --size 1MiB --config " + file, shell.StatusUsage, "expected at least 5 MiB"},
		{"memory format --size 5MiB --segments 3 --config " + file, 0, "3 × 5.0 MiB for [p1]"},
		{"memory format --config " + file, shell.StatusFailure, "has segments already"},
		{"check --config " + file, 0, segments},
		{"cluster --memory " + dir, shell.StatusUsage, "expected a --variant with summer"},
	} {
		r := paxon(t, "", strings.Fields(step.args)...)
		require.Equal(t, step.status, r.status, "%s: %s", step.args, r.stderr)
		require.Contains(t, r.stdout+r.stderr, step.says, step.args)
	}
}
