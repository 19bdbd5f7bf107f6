//go:build unix

package nodecmd

import (
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"
)

// killWithChildren makes the end of a command's context kill its whole process group.
func killWithChildren(c *exec.Cmd) {
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
}

// mayWrite returns an error if this user may not make files in a directory. It makes none.
func mayWrite(dir string) error { return unix.Access(dir, unix.W_OK|unix.X_OK) }
