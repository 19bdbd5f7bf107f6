//go:build long

package laws_test

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestBrowser builds the protocol packages and the simulator as a browser runs them.
func TestBrowser(t *testing.T) {
	patterns := append([]string{"paxon/sim"}, protocols...)
	args := []string{"build", "-trimpath", "-gcflags=all=-l", "-gcflags=runtime="} // The flags of page.Build.
	build := exec.CommandContext(t.Context(), "go", append(args, patterns...)...)
	build.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
	require.NotContains(t, string(out), "matched no packages") // go build only warns of that.
}
