//go:build !js

package cli

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"
)

// SurviveClosedPipes makes a write to a closed standard output or standard error fail, for a command that
// serves. Any other command ends at such a write, as a filter should. Unlike an ignored signal, a caught
// one is not inherited by children.
func SurviveClosedPipes() { signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) }

// abandonTime is how long a write to a full pipe holds up a command that was interrupted.
const abandonTime = 3 * time.Second

var errAbandoned = errors.New("the output is not read")

// Interruptible returns a writer that gives up on a full pipe soon after ctx has ended. It returns a file of
// any other kind as it is.
func Interruptible(ctx context.Context, file *os.File) io.Writer {
	if info, err := file.Stat(); err != nil || info.Mode()&(os.ModeNamedPipe|os.ModeSocket) == 0 {
		return file
	}
	return &interruptible{to: file, ctx: ctx}
}

type interruptible struct {
	to        io.Writer
	ctx       context.Context
	abandoned atomic.Bool
}

func (w *interruptible) unwrap() io.Writer { return w.to }

func (w *interruptible) Write(p []byte) (int, error) {
	if w.abandoned.Load() {
		return 0, errAbandoned
	}
	var n int
	own, ended := bytes.Clone(p), make(chan error, 1) // The write may outlast the call.
	go func() {
		var err error
		n, err = w.to.Write(own)
		ended <- err
	}()
	select {
	case err := <-ended:
		return n, err
	case <-w.ctx.Done():
	}
	select {
	case err := <-ended:
		return n, err
	case <-time.After(abandonTime):
		w.abandoned.Store(true)
		return 0, errAbandoned
	}
}
