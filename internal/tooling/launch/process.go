//go:build unix

package launch

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync/atomic"
	"syscall"
)

// ErrExited is the Err of a Process that has ended without a failure.
var ErrExited = errors.New("exit status 0")

// Process is a child of this program. Its methods are safe for concurrent use.
type Process struct {
	// Stdin ends when this program does, even by kill -9. A process that watches it then ends as well.
	Stdin io.WriteCloser

	cmd    *exec.Cmd
	log    string // What Output calls the output.
	said   Tail
	killed atomic.Bool
	done   chan struct{}
	err    error
}

// Start starts a command. Unless the command has other attributes, it gets a process group of its own, so
// that Ctrl-C reaches this program alone. Each output that the command leaves open is appended to the file
// log. Without that path, only its end is kept.
func Start(c *exec.Cmd, log string) (_ *Process, err error) {
	p := &Process{cmd: c, log: cmp.Or(log, "its output"), done: make(chan struct{})}
	var file *os.File
	if log != "" {
		if file, err = os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644); err != nil {
			return nil, err
		}
		p.said.File = file
	}
	c.Stdout, c.Stderr = cmp.Or[io.Writer](c.Stdout, &p.said), cmp.Or[io.Writer](c.Stderr, &p.said)
	c.SysProcAttr = cmp.Or(c.SysProcAttr, &syscall.SysProcAttr{Setpgid: true})
	if p.Stdin, err = c.StdinPipe(); err == nil {
		err = c.Start()
	}
	if err != nil {
		_ = file.Close() // Nothing was written, and the file may be nil.
		return nil, err
	}
	go func() {
		defer close(p.done)
		err := cmp.Or(c.Wait(), ErrExited)
		_ = file.Close() // The end of the output is in said.
		p.err = fmt.Errorf("%w; %s", err, p.Output())
	}()
	return p, nil
}

// Pid is its number in the operating system.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Output is the end of its output, under a heading.
func (p *Process) Output() string { return fmt.Sprintf("the end of %s:\n%s", p.log, &p.said) }

// Done is closed once it has ended.
func (p *Process) Done() <-chan struct{} { return p.done }

// Err says why it ended, with the end of its output. Call it once Done is closed.
func (p *Process) Err() error { return p.err }

// Kill ends it with SIGKILL, also while it is paused, and returns once it is gone.
func (p *Process) Kill() {
	p.killed.Store(true)
	_ = p.cmd.Process.Kill() // It may have ended already.
	<-p.done
}

// Killed reports whether Kill was called.
func (p *Process) Killed() bool { return p.killed.Load() }

// Terminate asks it to end, with SIGTERM.
func (p *Process) Terminate() { _ = p.cmd.Process.Signal(syscall.SIGTERM) }

// End is Terminate, and returns once the process is gone. The error is Err if the exit status is not 0.
func (p *Process) End() error {
	p.Terminate()
	<-p.done
	if p.cmd.ProcessState.Success() {
		return nil
	}
	return p.err
}

// Pause stops it with SIGSTOP until Resume. Both do nothing if the process has ended.
func (p *Process) Pause() { _ = p.cmd.Process.Signal(syscall.SIGSTOP) }

// Resume lets it go on after Pause.
func (p *Process) Resume() { _ = p.cmd.Process.Signal(syscall.SIGCONT) }
