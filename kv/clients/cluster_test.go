package clients

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/builds"
	"paxon/internal/ports"
)

const processes = 3

// cluster is three processes of "paxon kv node". Most clients use the first one.
type cluster struct {
	address string   // For clients.
	all     []string // The addresses for clients of all processes.
	running [processes]*exec.Cmd
}

var other = flag.String("paxon", "", "the program to test, in place of that of the working tree")

func build(t *testing.T) (program string) {
	t.Helper()
	if *other != "" {
		return *other
	}
	return builds.Today(t, "./cmd/paxon")
}

// startCluster starts processes whose files end with some keys.
func startCluster(t *testing.T, program, keys string) *cluster {
	t.Helper()
	dir := t.TempDir()
	addresses, err := ports.Free(2 * processes)
	require.NoError(t, err)
	links, redises := addresses[:processes], addresses[processes:]
	c := &cluster{address: redises[0], all: redises}
	for i := range c.running {
		config := filepath.Join(dir, fmt.Sprintf("%d.yaml", i+1))
		text := fmt.Sprintf("cluster: clients\nprocess: %d\ndir: %s\nredis: %s\n"+
			"peers: {1: %s, 2: %s, 3: %s}\nautoInit: true\n%s\n",
			i+1, filepath.Join(dir, fmt.Sprint(i+1)), redises[i], links[0], links[1], links[2], keys)
		require.NoError(t, os.WriteFile(config, []byte(text), 0o600))
		c.running[i] = start(t, program, "kv", "node", "--config", config)
	}
	await(t, c.address)
	return c
}

// start runs a server until the end of the test.
func start(t *testing.T, program string, args ...string) *exec.Cmd {
	t.Helper()
	said, run := &bytes.Buffer{}, exec.Command(program, args...)
	run.Stderr = said
	require.NoError(t, run.Start())
	t.Cleanup(func() {
		_ = run.Process.Kill()
		_ = run.Wait() // It was killed.
		if t.Failed() {
			t.Logf("%s:\n%s", args, said)
		}
	})
	return run
}

// await waits until a server takes a change.
func await(t *testing.T, address string) {
	t.Helper()
	require.Eventually(t, func() bool {
		connection, err := redis.Dial("tcp", address)
		if err != nil {
			return false
		}
		defer connection.Close()
		_, err = connection.Do("SET", "started", "yes")
		return err == nil
	}, time.Minute, 10*time.Millisecond)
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
