package command

import (
	"bufio"
	"io"
	"net"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

// The second run takes the engine from its directory.
func TestALocalStoreNotesItsGrade(t *testing.T) {
	addresses, err := ports.Free(1)
	require.NoError(t, err)
	_, port, err := net.SplitHostPort(addresses[0])
	require.NoError(t, err)
	args := []string{"kv", "-n", "1", "--port", port, "--dir", t.TempDir()}
	for _, engine := range []string{"generalized", ""} {
		c := exec.CommandContext(t.Context(), program, append(args, "--engine", engine)...)
		var notes strings.Builder
		c.Stderr = &notes
		out, err := c.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, c.Start())
		require.True(t, bufio.NewScanner(out).Scan())
		require.NoError(t, c.Process.Signal(syscall.SIGTERM))
		_, err = io.Copy(io.Discard, out)
		require.NoError(t, err)
		require.NoError(t, c.Wait(), notes.String())
		require.Equal(t, 1, strings.Count(notes.String(), `generalized has the grade "for teaching"`))
	}
}
