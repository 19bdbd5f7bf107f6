//go:build unix

package launch

import (
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// The standard input of a child ends with its parent, and no signal of the parent's terminal reaches it.
func TestAProcessEndsWithItsInput(t *testing.T) {
	log := filepath.Join(t.TempDir(), "log")
	p, err := Start(exec.Command("sh", "-c", "cat; echo over >&2"), log)
	require.NoError(t, err)
	defer p.Kill()
	group, err := syscall.Getpgid(p.Pid())
	require.NoError(t, err)
	require.Equal(t, p.Pid(), group)

	require.NoError(t, p.Stdin.Close())
	<-p.Done()
	require.False(t, p.Killed())
	require.ErrorIs(t, p.Err(), ErrExited)
	require.ErrorContains(t, p.Err(), "the end of "+log+":\nover")
	written, err := os.ReadFile(log)
	require.NoError(t, err)
	require.Equal(t, "over\n", string(written))
}

func TestKillEndsAPausedProcess(t *testing.T) {
	p, err := Start(exec.Command("cat"), "")
	require.NoError(t, err)
	p.Pause()
	p.Kill()
	require.True(t, p.Killed())
	require.ErrorContains(t, p.End(), "signal: killed")
}
