//go:build long

package command

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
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
