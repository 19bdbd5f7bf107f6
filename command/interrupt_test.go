package command

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

// The command waits for the end of its input, and does not look at its context.
func TestAnotherCtrlCEndsAnyCommand(t *testing.T) {
	t.Parallel()
	c := exec.CommandContext(t.Context(), program, "history", "check", "-")
	stdin, err := c.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	// No pipe holds so much. So the command is reading, and has its handler of signals.
	_, err = stdin.Write([]byte(strings.Repeat(goodHistory, 2000)))
	require.NoError(t, err)
	ended := make(chan error, 1)
	go func() { ended <- c.Wait() }()
	presses, limit := time.Tick(100*time.Millisecond), time.After(patience)
	for {
		select {
		case <-presses:
			_ = c.Process.Signal(os.Interrupt) // It may have ended.
		case <-limit:
			require.FailNow(t, "the command goes on")
		case err := <-ended:
			require.Equal(t, shell.StatusInterrupted, c.ProcessState.ExitCode(), err)
			return
		}
	}
}
