//go:build long

package command

import (
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
)

// found runs all processes and waits until each is ready. A test may then stop one at once.
func (m *machines) found(t *testing.T) {
	t.Helper()
	for i := range m.urls {
		m.start(t, i)
	}
	for _, url := range m.urls {
		c, err := client.New(url)
		require.NoError(t, err)
		t.Cleanup(c.Close)
		ready := func() bool { return c.Ready(t.Context()) == nil }
		require.Eventually(t, ready, patience, 10*time.Millisecond)
	}
}

// TestSendDuringOutages sends to a process that is frozen, and without a majority: each message is
// delivered once.
func TestSendDuringOutages(t *testing.T) {
	m := startMachines(t)
	m.found(t)
	require.NoError(t, m.running[0].Process.Signal(syscall.SIGSTOP))
	r := paxon(t, "", "send", "--timeout", "1s", "--to", m.urls[0], "--to", m.urls[1], "frozen")
	require.Zero(t, r.status, "the other process is asked: %s", r.stderr)

	require.NoError(t, m.running[1].Process.Signal(syscall.SIGSTOP))
	r = paxon(t, "", "send", "--timeout", "300ms", "--attempts", "2", "--to", m.urls[2], "alone")
	assert.Equal(t, 1, r.status)
	flags := resumed(t, r.stderr)
	for i := range 2 {
		require.NoError(t, m.running[i].Process.Signal(syscall.SIGCONT))
	}
	for range 2 {
		r = paxon(t, "", append([]string{"send", "--to", m.urls[2], "alone"}, flags...)...)
		require.Zero(t, r.status, r.stderr)
	}
	r = paxon(t, "", "tail", "--no-follow", "--to", m.urls[2])
	assert.Equal(t, "frozen\nalone\n", r.stdout)
}

// The tests send signals with effect, even if they were started by nohup or in the background of a script.
func TestSignalsThatAreIgnoredAtTheStart(t *testing.T) {
	t.Parallel()
	tests, err := os.Executable()
	require.NoError(t, err)
	out, err := exec.CommandContext(t.Context(), "sh", "-c", `trap '' HUP INT QUIT; exec "$@"`, "sh", tests,
		"-test.v", "-test.run=^TestInterruptedSend$", "-test.timeout="+patience.String()).CombinedOutput()
	require.NoError(t, err, "%s", out)
	require.Contains(t, string(out), "--- PASS: TestInterruptedSend")
}
