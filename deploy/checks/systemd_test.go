//go:build containers

package checks

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUnits(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	for _, name := range []string{"paxon.service", "paxon-kv.service"} {
		unit := filepath.Join(t.TempDir(), name)
		// The check wants a program that exists, and documentation is not installed.
		text := strings.ReplaceAll(read(t, "../systemd/"+name), "=/usr/bin/paxon ", "="+program+" ")
		require.NoError(t, os.WriteFile(unit, []byte(text), 0o644))

		out, err := exec.CommandContext(t.Context(),
			"systemd-analyze", "verify", "--man=no", unit).CombinedOutput()
		require.NoError(t, err, "%s", out)
		require.NotContains(t, string(out), name, "an unknown key is only a warning")
		out, err = exec.CommandContext(t.Context(),
			"systemd-analyze", "security", "--offline=true", "--threshold=15", unit).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
}
