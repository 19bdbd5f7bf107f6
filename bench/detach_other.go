//go:build !unix

package bench

import (
	"errors"
	"os"
	"os/exec"
)

// detach does nothing here.
func detach(*exec.Cmd) {}

// killGroup kills a child. It may have ended already.
func killGroup(c *exec.Cmd) { _ = c.Process.Kill() }

// crash ends this process at once.
func crash() { os.Exit(1) }

// suspend fails here.
func suspend(*exec.Cmd, bool) error {
	return errors.New("this system cannot stop a process: expected Linux or another Unix for this fault")
}
