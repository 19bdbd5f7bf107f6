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

// TestReleasedPrograms compiles and runs a program that was written for a released commit.
func TestReleasedPrograms(t *testing.T) {
	for commit, path := range releasedFiles(t, "program.go") {
		t.Run(commit, func(t *testing.T) {
			out, err := exec.CommandContext(t.Context(), "go", "run", path).CombinedOutput()
			require.NoError(t, err, "%s\nPrograms of released commits must compile and run as they are.", out)
			want, err := os.ReadFile(strings.TrimSuffix(path, ".go") + ".out")
			require.NoError(t, err)
			assert.Equal(t, string(want), string(out))
		})
	}
}
