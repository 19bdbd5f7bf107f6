package command

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// coreSettings returns what decides about the core dump of a process.
func coreSettings(t *testing.T, pid int) (limit unix.Rlimit, filter string) {
	t.Helper()
	require.NoError(t, unix.Prlimit(pid, unix.RLIMIT_CORE, nil, &limit))
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/coredump_filter", pid))
	require.NoError(t, err)
	return limit, string(text)
}

func TestOnlyGOTRACEBACKAllowsACoreDump(t *testing.T) {
	t.Parallel()
	settings := func(traceback string) (unix.Rlimit, string) {
		environment, started := single(t, "node", "GOTRACEBACK="+traceback)
		p := startLogging(t, environment, "node")
		p.until(t, started)
		return coreSettings(t, p.Process.Pid)
	}
	inherited, all := coreSettings(t, os.Getpid())
	limit, filter := settings("crash")
	require.Equal(t, inherited, limit)
	require.Equal(t, all, filter)

	limit, filter = settings("")
	require.Equal(t, min(1, inherited.Max), limit.Cur)
	require.Equal(t, "00000000\n", filter)
}
