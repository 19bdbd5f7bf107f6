package command

import (
	"bufio"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

// logging is a process whose log must be JSON.
type logging struct {
	*exec.Cmd
	lines *bufio.Scanner
}

func startLogging(t *testing.T, environment []string, args ...string) logging {
	t.Helper()
	c := exec.CommandContext(t.Context(), program, args...)
	c.Env = environment
	stderr, err := c.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	return logging{c, bufio.NewScanner(stderr)}
}

// until reads the log up to a message, and returns its fields. The empty message stands for the end.
func (l logging) until(t *testing.T, message string) (fields map[string]any) {
	t.Helper()
	for l.lines.Scan() {
		fields = nil
		require.NoError(t, json.Unmarshal(l.lines.Bytes(), &fields), l.lines.Text())
		if fields["msg"] == message {
			return fields
		}
	}
	require.Empty(t, message, "the log has ended with %v", fields)
	return fields
}

func TestProcessesFromTheEnvironmentLogJSON(t *testing.T) {
	t.Parallel()
	for command, server := range map[string][2]string{
		"node": {"PAXON_API", "listening"}, "kv node": {"PAXON_REDIS", "serving"},
	} {
		environment := []string{
			"PAXON_CLUSTER=c", "PAXON_PROCESS=1", "PAXON_DIR=" + filepath.Join(t.TempDir(), "d"),
			"PAXON_PEERS=1=elsewhere.invalid:7101", "PAXON_LISTEN=127.0.0.1:0", server[0] + "=127.0.0.1:0",
			"PAXON_LOG_FORMAT=json", "PAXON_COLOUR=red",
		}
		if command == "kv node" {
			environment = append(environment, "PAXON_ENGINE=registers")
		}
		p := startLogging(t, environment, strings.Fields(command)...)
		assert.Equal(t, "PAXON_COLOUR", p.until(t, "unknown variables are ignored")["variables"])
		p.until(t, server[1])

		restored := startLogging(t, slices.Concat(environment, []string{
			"PAXON_CLUSTER=c-restored-0123456789ab", "PAXON_DIR=" + t.TempDir(),
		}), strings.Fields(command)...)
		assert.EqualValues(t, shell.StatusUsage, restored.until(t, "")["status"], "only a start finds it")
		require.Error(t, restored.Wait())

		for more, want := range map[string]struct {
			status int
			says   string
		}{"PAXON_LOG=panic": {1, "is in use"}, "PAXON_LOG=loud": {2, `PAXON_LOG: "loud"`}} {
			second := startLogging(t, append([]string{more}, environment...), strings.Fields(command)...)
			assert.Contains(t, second.until(t, "")["msg"], want.says)
			require.Error(t, second.Wait())
			assert.Equal(t, want.status, second.ProcessState.ExitCode())
		}

		require.NoError(t, p.Process.Signal(syscall.SIGTERM))
		p.until(t, "")
		require.NoError(t, p.Wait())
	}
}

func TestHangUpReadsTheLogLevel(t *testing.T) {
	config := "cluster: c\nprocess: 1\npeers: {1: 127.0.0.1:0}\napi: 127.0.0.1:0\nlogFormat: json\n" +
		"onLeader: 'echo $PAXON_LEADER $PAXON_IS_LEADER'\ndir: " + filepath.Join(t.TempDir(), "d") + "\n"
	path := write(t, config)
	p := startLogging(t, []string{"PAXON_AUTO_INIT=true"}, "node", "--config", path)
	assert.Equal(t, "1 true", p.until(t, "onLeader has run")["output"])
	hangUp := func(more, message string) map[string]any {
		require.NoError(t, os.WriteFile(path, []byte(config+more), 0o600))
		require.NoError(t, p.Process.Signal(syscall.SIGHUP))
		return p.until(t, message)
	}
	const refused = "configuration not read again: the process goes on as it was"
	assert.Contains(t, hangUp("log: loud", refused)["error"], `:8: log: "loud"`)
	assert.Equal(t, "apiTokens, timeouts: suspect, timeouts: tick", // The default of tick follows suspect.
		hangUp("log: error\ntimeouts: {suspect: 1s}\napiTokens: [a]", "changed keys need a restart")["keys"])
	assert.Equal(t, "error", p.until(t, "configuration read again")["log"])
	hangUp("log: loud", refused) // So the level is set.

	require.NoError(t, p.Process.Signal(syscall.SIGTERM))
	assert.Nil(t, p.until(t, ""), "a stop logs no error")
	require.NoError(t, p.Wait())
}

func TestARemovedProcessExitsWithSuccess(t *testing.T) {
	t.Parallel()
	m := startMachines(t)
	m.start(t, 0)
	m.start(t, 1)
	start := func() logging {
		return startLogging(t, []string{"PAXON_LOG_FORMAT=json"}, "node", "--config", m.configs[2])
	}
	ends := func(p logging) {
		assert.Equal(t, "exiting: the cluster has removed this process", p.until(t, "")["msg"])
		require.NoError(t, p.Wait())
	}
	third := start()
	third.until(t, "leader changed")
	r := paxon(t, "", "members", "remove", "3", "--to", m.urls[0])
	require.Zero(t, r.status, r.stderr)
	ends(third)
	ends(start())
}
