//go:build unix

package logqueue

import (
	"os"
	"os/signal"
	"sync"
	"syscall"
)

// pipes catches SIGPIPE while any Queue writes. Go ends a program that writes to a closed pipe as standard
// output or standard error, unless that signal is caught. At other times the program's own choice holds.
var pipes = newCatcher() //nolint:gochecknoglobals // Signals belong to the whole program.

type catcher struct {
	signals chan os.Signal // Nobody reads it.
	mu      sync.Mutex
	writers int
}

// newCatcher returns nil if neither output is a pipe.
func newCatcher() *catcher {
	const kinds = os.ModeNamedPipe | os.ModeSocket
	if !hasMode(os.Stdout, kinds) && !hasMode(os.Stderr, kinds) {
		return nil
	}
	c := &catcher{signals: make(chan os.Signal, 1)}
	// The first use of package signal starts goroutines, which must not belong to a bubble of synctest.
	c.change(1)
	c.change(-1)
	return c
}

func (c *catcher) change(by int) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.writers += by; c.writers == 0 {
		signal.Stop(c.signals)
	} else if !signal.Ignored(syscall.SIGPIPE) { // Notify would undo an Ignore.
		signal.Notify(c.signals, syscall.SIGPIPE)
	}
}

func catchBrokenPipes() (stop func()) {
	pipes.change(1)
	return func() { pipes.change(-1) }
}
