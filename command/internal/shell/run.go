//go:build !js

package shell

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/spf13/cobra"

	"paxon/cmd/paxon/cluster"
	"paxon/command/internal/cli"
	"paxon/internal/redact"
	"paxon/seasons"
)

// Exit statuses.
const (
	StatusFailure     = 1
	StatusUsage       = 2
	StatusInterrupted = 130
)

// Execute runs the command line of this process until it ends or a signal comes. It returns the exit status.
// The first Ctrl-C asks the command to stop, and a second one ends the program at once.
func Execute(root *cobra.Command, args []string) (status int) {
	if !slices.Contains(args, "--"+cluster.UntilStdinEnds) { // A parent shows the end of a short trace.
		abortOnCrash()
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	forget := context.AfterFunc(ctx, exitOnCtrlC)
	defer forget()
	root.SetOut(cli.Guard(cli.Interruptible(ctx, os.Stdout)))
	root.SetErr(cli.Interruptible(ctx, os.Stderr))
	return Run(ctx, root, args[min(1, len(args)):])
}

// Run runs a command line and returns the exit status.
func Run(ctx context.Context, root *cobra.Command, args []string) int {
	root.SetArgs(args)
	say := func(format string, args ...any) {
		message := redact.Text(fmt.Sprintf(format, args...)) // It may quote any misplaced argument.
		cli.Say(root.ErrOrStderr(), "%s: %s\n", root.Name(), called(root, message))
	}
	command, err := root.ExecuteContextC(ctx)
	var usage *cli.UsageError
	var ended *cli.EndedError
	var resumable *cli.ResumableError
	var special *cli.StatusError
	switch {
	case err == nil:
		return 0
	case errors.As(err, &ended):
		return ended.Status
	case errors.As(err, &special):
		say("%v", err)
		return special.Status
	case errors.As(err, &usage):
		say("%v\nSee %q.", advised(err), command.CommandPath()+" --help")
		return StatusUsage
	case command.Context().Err() != nil && errors.As(err, &resumable):
		say("interrupted: %s", resumable.How)
		return StatusInterrupted
	case command.Context().Err() != nil:
		say("interrupted")
		return StatusInterrupted
	default:
		say("%v", err)
		return StatusFailure
	}
}

// advised adds advice to the error for seasons that contradict each other.
func advised(err error) error {
	if _, contradict := errors.AsType[*seasons.ContradictionError](err); contradict {
		return fmt.Errorf("%w: leave one of them out", err)
	}
	return err
}
