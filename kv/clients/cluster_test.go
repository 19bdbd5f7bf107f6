package clients

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

const processes = 3

// cluster is three processes of "paxon kv node". Clients use the first one.
type cluster struct {
	address string // For clients.
	running [processes]*exec.Cmd
}

func startCluster(t *testing.T) *cluster {
	t.Helper()
	dir := t.TempDir()
	program := filepath.Join(dir, "paxon")
	build := exec.CommandContext(t.Context(), "go", "build", "-o", program, "./cmd/paxon")
	build.Dir = filepath.Join("..", "..")
	out, err := build.CombinedOutput()
	require.NoError(t, err, string(out))

	addresses, err := ports.Free(2 * processes)
	require.NoError(t, err)
	links, redises := addresses[:processes], addresses[processes:]
	c := &cluster{address: redises[0]}
	for i := range c.running {
		config := filepath.Join(dir, fmt.Sprintf("%d.yaml", i+1))
		text := fmt.Sprintf("cluster: clients\nprocess: %d\ndir: %s\nredis: %s\n"+
			"peers: {1: %s, 2: %s, 3: %s}\n",
			i+1, filepath.Join(dir, fmt.Sprint(i+1)), redises[i], links[0], links[1], links[2])
		require.NoError(t, os.WriteFile(config, []byte(text), 0o600))
		said := &bytes.Buffer{}
		run := exec.Command(program, "kv", "node", "--config", config)
		run.Stderr = said
		require.NoError(t, run.Start())
		c.running[i] = run
		t.Cleanup(func() {
			_ = run.Process.Kill()
			_ = run.Wait() // It was killed.
			if t.Failed() {
				t.Logf("process %d:\n%s", i+1, said)
			}
		})
	}
	require.Eventually(t, func() bool {
		connection, err := redis.Dial("tcp", c.address)
		if err != nil {
			return false
		}
		defer connection.Close()
		_, err = connection.Do("SET", "started", "yes")
		return err == nil
	}, time.Minute, 10*time.Millisecond)
	return c
}

// withoutMajority stops the other processes while do runs.
func (c *cluster) withoutMajority(t *testing.T, do func(context.Context)) {
	t.Helper()
	for _, other := range c.running[1:] {
		require.NoError(t, other.Process.Signal(syscall.SIGSTOP))
		// On a busy machine, a process may answer for some time after the signal.
		var status syscall.WaitStatus
		_, err := syscall.Wait4(other.Process.Pid, &status, syscall.WUNTRACED, nil)
		require.NoError(t, err)
		require.True(t, status.Stopped())
	}
	do(t.Context())
	for _, other := range c.running[1:] {
		require.NoError(t, other.Process.Signal(syscall.SIGCONT))
	}
}
