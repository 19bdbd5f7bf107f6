package project

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"syscall"
	"time"
)

// Trouble says why work was not judged. It is no fault of the work, so it gives no grade.
type Trouble string

func (t Trouble) Error() string { return string(t) }

// Within sets the deadline of --timeout for some work, unless the limit is zero. Its cause is a Trouble.
func Within(ctx context.Context, limit time.Duration, work string) (context.Context, context.CancelFunc) {
	if limit == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeoutCause(ctx, limit,
		Trouble(fmt.Sprintf("%s has not finished within %v: raise --timeout, or leave it out", work, limit)))
}

// TroubleOf is nil unless the machine has made a command fail that nobody has cancelled. Err is the error of
// starting or awaiting it, and said is its output.
func TroubleOf(c *exec.Cmd, err error, said string) error {
	const notFound = 127 // The exit status of sh and env. Make reports it.
	sign := regexp.MustCompile(`(?im)^.*(\] Error 127$|no space left on device|disk quota exceeded).*`)
	missing := func(why any) error {
		return Trouble(fmt.Sprintf("%s needs a tool that is missing (%v): install it, or correct %s",
			c.Args[0], why, CommandsFile))
	}
	_, absent := os.Stat(filepath.Join(c.Dir, c.Args[0])) // It may be a file of the submission.
	unknown, lost := errors.Is(err, exec.ErrNotFound), errors.Is(err, syscall.ENOENT)
	switch {
	case err == nil:
	case unknown && absent != nil, lost && filepath.IsAbs(c.Args[0]):
		return Trouble(fmt.Sprintf("%s is not installed: install it, or correct %s", c.Args[0], CommandsFile))
	case lost && absent == nil:
		return missing("its interpreter")
	case unknown || lost:
	case c.ProcessState == nil:
		return Trouble(fmt.Sprintf("this machine cannot start %s: %v", c.Args[0], err))
	case c.ProcessState.ExitCode() == notFound:
		return missing(fmt.Sprintf("%.200q", said))
	case c.ProcessState.String() == "signal: killed":
		return Trouble(c.Args[0] + " was killed from outside: see whether the machine lacks memory")
	case sign.MatchString(said):
		return Trouble(fmt.Sprintf("the machine lacks a tool or disk space: %.200q", sign.FindString(said)))
	}
	return nil
}
