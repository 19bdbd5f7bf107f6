package command

import (
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// single is the environment of a cluster of one process that logs JSON, and the message of its start.
func single(t *testing.T, command string, more ...string) (environment []string, started string) {
	t.Helper()
	address, started := "PAXON_API", "listening"
	if command == "kv node" {
		address, started = "PAXON_REDIS", "serving"
		more = append([]string{"PAXON_ENGINE=registers"}, more...) // A later value wins.
	}
	return append([]string{
		"PAXON_CLUSTER=c", "PAXON_PROCESS=1", "PAXON_DIR=" + t.TempDir(), "PAXON_PEERS=1=127.0.0.1:0",
		address + "=127.0.0.1:0", "PAXON_LOG_FORMAT=json",
	}, more...), started
}

// SIGQUIT stands for each panic and fatal error: Go ends all of them in the same way.
func TestACrashIsNoMistakeInTheConfiguration(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"node", "kv node"} {
		for _, traceback := range []string{"", "all"} {
			environment, started := single(t, command, "GOTRACEBACK="+traceback)
			p := startLogging(t, environment, strings.Fields(command)...)
			p.until(t, started)
			require.NoError(t, p.Process.Signal(syscall.SIGQUIT))
			var stacks strings.Builder
			for p.lines.Scan() {
				stacks.WriteString(p.lines.Text())
			}
			require.Error(t, p.Wait())
			status := p.ProcessState.Sys().(syscall.WaitStatus)
			require.Equal(t, syscall.SIGABRT, status.Signal(), "%s: %v", command, p.ProcessState)
			require.Contains(t, stacks.String(), "paxon/command.Main")
		}
	}
}
