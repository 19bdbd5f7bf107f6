package command

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
	"paxon/internal/ports"
)

// freePorts returns a --port for a store of three processes.
func freePorts(t *testing.T) string {
	t.Helper()
	addresses, err := ports.Free(3)
	require.NoError(t, err)
	return fmt.Sprint(portsInARow(t, addresses[0]))
}

// refusal runs a command that should refuse to start, with one more variable unless that is empty. It kills
// the command at its first output, so a store that serves fails the test at once.
func refusal(t *testing.T, variable string, args ...string) result {
	t.Helper()
	ctx, kill := context.WithCancel(t.Context())
	defer kill()
	c := exec.CommandContext(ctx, program, args...)
	c.Dir = t.TempDir()
	c.Env = append(os.Environ(), strings.Fields(variable)...)
	c.Stdin = strings.NewReader("line\n")
	var stderr strings.Builder
	c.Stderr = &stderr
	stdout, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	if first, _ := io.ReadAll(io.LimitReader(stdout, 1)); len(first) > 0 {
		kill()
	}
	require.Error(t, c.Wait())
	return result{status: c.ProcessState.ExitCode(), stderr: stderr.String()}
}

func TestALocalStoreRefusesAProtectionThatItWouldLack(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"PAXON_REQUIREPASS", "PAXON_REQUIREPASS_FILE", "PAXON_REDIS_TLS_CA"} {
		r := refusal(t, name+"=hunter2", "kv", "--port", freePorts(t))
		assert.Equal(t, shell.StatusUsage, r.status, name)
		assert.Contains(t, r.stderr, name+" is set")
		assert.NotContains(t, r.stderr, "hunter2")
	}
}

func TestNoCommandShowsThePasswordOfAURL(t *testing.T) {
	t.Parallel()
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusUnauthorized)
	}))
	defer proxy.Close()
	host := proxy.Listener.Addr().String()
	// An error that quotes only the beginning of a value ends inside this password.
	address := "http://ada:hunter2" + strings.Repeat("0", 100) + "@" + host
	joiner := func(via string) string {
		return write(t, "dir: new\njoinAs: 127.0.0.1:7104\napi: 127.0.0.1:7204\njoining:\n  via: "+via+"\n")
	}
	for _, line := range []string{
		"status --to " + address,
		"status --format json --to " + address,
		"status " + address,
		"send --attempts 1 hello --to " + address,
		"tail --no-follow --to " + address,
		"members list --to " + address,
		"backup b.backup --to " + address,
		"backup b.backup --to ada:hunter2@" + host,
		"status --to http://ada:hunter2,hunter2@" + host,
		"status --to http://ada:hunter2/hunter2@" + host,
		"kv members list --to redis://:hunter2@" + host,
		"kv members list --to ada:hunter2@" + host,
		"check --config " + joiner("['"+address+"']"),
		"check --config " + joiner(address),
		"check --config " + joiner("['"+address+"']\n  tls: {ca: ca.crt}"),
	} {
		r := paxon(t, "", strings.Fields(line)...)
		assert.Contains(t, r.stdout+r.stderr, ":xxxxx@", line)
		assert.NotContains(t, r.stdout+r.stderr, "hunter2", line)
	}
}
