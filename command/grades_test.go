package command

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

func TestAProcessLogsAGradeBelowProductionOnce(t *testing.T) {
	memory := "PAXON_MEMORY=" + filepath.Join(t.TempDir(), "memory")
	for _, c := range []struct{ command, settings, want string }{
		{"node", "", ""},
		{"node", "PAXON_VARIANT=multi+spring", "multi: experimental\n"},
		{"node", "PAXON_VARIANT=multi+votes", "votes: for teaching\n"},
		{"node", "PAXON_VARIANT=summer " + memory, "shared memory: for teaching\n"},
		{"kv node", "", ""},
		{"kv node", "PAXON_ENGINE=ordered", ""},
		{"kv node", "PAXON_ENGINE=generalized=unique", "generalized: for teaching\n"},
	} {
		environment, started := single(t, c.command, strings.Fields(c.settings)...)
		if strings.Contains(c.settings, memory) {
			format := exec.CommandContext(t.Context(), program, "memory", "format")
			format.Env = environment
			r := resultOf(t, format, "")
			require.Zero(t, r.status, r.stderr)
		}
		p := startLogging(t, environment, strings.Fields(c.command)...)
		var grades strings.Builder
		for p.lines.Scan() {
			var line struct{ Msg, Part, Grade string }
			require.NoError(t, json.Unmarshal(p.lines.Bytes(), &line), p.lines.Text())
			if line.Grade != "" {
				fmt.Fprintf(&grades, "%s: %s\n", line.Part, line.Grade)
			}
			if line.Msg == started {
				require.NoError(t, p.Process.Signal(syscall.SIGTERM))
			}
		}
		require.NoError(t, p.Wait(), c.settings)
		require.Equal(t, c.want, grades.String(), c.settings)
	}
}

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
