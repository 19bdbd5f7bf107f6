//go:build long

package command

import (
	"context"
	"net/http"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/client/clienttest"
	"paxon/command/internal/shell"
	"paxon/internal/ports"
)

// brokenPipe returns a pipe that is closed, or else full.
func brokenPipe(t *testing.T, closed bool) *os.File {
	t.Helper()
	r, w, err := os.Pipe()
	require.NoError(t, err)
	t.Cleanup(func() { _, _ = r.Close(), w.Close() })
	if closed {
		require.NoError(t, r.Close())
		return w
	}
	raw, err := w.SyscallConn()
	require.NoError(t, err)
	require.NoError(t, raw.Write(func(fd uintptr) bool {
		for err := error(nil); err == nil; {
			_, err = syscall.Write(int(fd), []byte("."))
		}
		return true
	}))
	return w
}

func TestAProcessServesAndStopsWithBrokenPipes(t *testing.T) {
	t.Parallel()
	for _, closed := range []bool{false, true} {
		for key, args := range map[string][]string{"PAXON_API=": {"node"}, "PAXON_METRICS=": {"kv", "node"}} {
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			t.Cleanup(cancel)
			free, err := ports.Free(1)
			require.NoError(t, err)
			c := exec.CommandContext(ctx, program, args...)
			c.Env = []string{
				"PAXON_CLUSTER=c", "PAXON_PROCESS=1", "PAXON_DIR=" + t.TempDir(),
				"PAXON_PEERS=1=127.0.0.1:7101", "PAXON_LISTEN=127.0.0.1:0", key + free[0],
				"PAXON_AUTO_INIT=true",
			}
			if len(args) > 1 {
				c.Env = append(c.Env, "PAXON_REDIS=127.0.0.1:0", "PAXON_ENGINE=registers")
			}
			pipe := brokenPipe(t, closed)
			c.Stdout, c.Stderr = pipe, pipe
			require.NoError(t, c.Start())
			api, err := client.New("http://" + free[0])
			require.NoError(t, err)
			require.Eventually(t, func() bool { return api.Ready(ctx) == nil }, patience, 10*time.Millisecond)
			require.NoError(t, api.Call(ctx, http.MethodGet, "/metrics", nil, nil))
			require.NoError(t, c.Process.Signal(syscall.SIGTERM))
			require.NoError(t, c.Wait(), "%v, closed: %v", args, closed)
		}
	}
}

func TestAFilterEndsWithBrokenPipes(t *testing.T) {
	t.Parallel()
	cluster := clienttest.New()
	defer cluster.Close()
	at := cluster.Start(1)
	require.Zero(t, paxon(t, "", "send", "--to", at.URL(), "a").status)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()

	c := exec.CommandContext(ctx, program, "tail", "--to", at.URL())
	c.Stdout = brokenPipe(t, true)
	require.ErrorContains(t, c.Run(), "broken pipe")

	read := make(chan struct{})
	at.Tamper(func(d client.Delivery) []client.Delivery {
		close(read)
		return []client.Delivery{d}
	})
	c = exec.CommandContext(ctx, program, "tail", "--to", at.URL())
	full := brokenPipe(t, false)
	c.Stdout, c.Stderr = full, full
	require.NoError(t, c.Start())
	select {
	case <-read:
	case <-ctx.Done():
		require.FailNow(t, "the command has read nothing")
	}
	require.NoError(t, c.Process.Signal(syscall.SIGTERM))
	require.Error(t, c.Wait())
	require.Equal(t, shell.StatusInterrupted, c.ProcessState.ExitCode())
}
