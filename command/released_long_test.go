//go:build long

package command

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestReleasedPrograms compiles and runs a program that was written for a released commit. Several
// releases have the same program and output, which then runs once.
func TestReleasedPrograms(t *testing.T) {
	type trial struct{ code, output string }
	tried := map[trial]bool{}
	for commit, path := range releasedFiles(t, "program.go") {
		source, err := os.ReadFile(path)
		require.NoError(t, err)
		want, err := os.ReadFile(strings.TrimSuffix(path, ".go") + ".out")
		require.NoError(t, err)
		_, code, found := strings.Cut(string(source), "package main") // The comment above names the commit.
		require.True(t, found, path)
		this := trial{code: code, output: string(want)}
		if tried[this] {
			continue
		}
		tried[this] = true
		t.Run(commit, func(t *testing.T) {
			out, err := exec.CommandContext(t.Context(), "go", "run", path).CombinedOutput()
			require.NoError(t, err, "%s\nPrograms of released commits must compile and run as they are.", out)
			assert.Equal(t, string(want), string(out))
		})
	}
}
