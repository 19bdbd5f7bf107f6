package labcmd

import (
	"context"
	"os"
	"os/exec"
	"syscall"
	"time"
)

// command is a child in a process group of its own. The end of the context kills the whole group.
func command(ctx context.Context, dir, name string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, name, args...)
	c.Dir, c.WaitDelay, c.SysProcAttr = dir, time.Second, &syscall.SysProcAttr{Setpgid: true}
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
	return c
}

// goEnvironment keeps the temporary files of the go command in a directory, because a killed one leaves them.
func goEnvironment(dir string) []string {
	return append(os.Environ(), "GOWORK=off", "CGO_ENABLED=0", "GOOS=", "GOARCH=", "GOTMPDIR="+dir,
		"PWD="+dir)
}

func goCommand(ctx context.Context, dir string, args ...string) *exec.Cmd {
	c := command(ctx, dir, "go", args...)
	c.Env = goEnvironment(dir)
	return c
}

// head keeps the beginning of an output.
type head []byte

func (h *head) Write(p []byte) (int, error) {
	const most = 64 << 10
	*h = append(*h, p[:min(len(p), most-len(*h))]...)
	return len(p), nil
}
