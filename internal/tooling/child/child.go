package child

import (
	"context"
	"os/exec"
	"syscall"
	"time"
)

// Command is a child in a process group of its own. The end of the context kills the whole group.
func Command(ctx context.Context, dir, name string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, name, args...)
	c.Dir, c.WaitDelay, c.SysProcAttr = dir, time.Second, &syscall.SysProcAttr{Setpgid: true}
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
	return c
}
