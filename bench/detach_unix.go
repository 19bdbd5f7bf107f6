//go:build unix

package bench

import (
	"os/exec"
	"syscall"
)

// detach gives a child a process group of its own, so that Ctrl-C reaches its parent alone.
func detach(c *exec.Cmd) { c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// killGroup kills a child, and what it may have started. It may have ended already.
func killGroup(c *exec.Cmd) {
	_ = syscall.Kill(-c.Process.Pid, syscall.SIGKILL)
	_ = c.Process.Kill()
}

// crash ends this process at once, like kill -9.
func crash() { _ = syscall.Kill(syscall.Getpid(), syscall.SIGKILL) }

// suspend stops a child, or lets it go on.
func suspend(c *exec.Cmd, suspended bool) error {
	if suspended {
		return c.Process.Signal(syscall.SIGSTOP)
	}
	return c.Process.Signal(syscall.SIGCONT)
}
