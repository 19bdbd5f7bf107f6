//go:build !js

package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/spf13/cobra"

	"paxon/bench"
	"paxon/bench/tables"
	"paxon/cmd/paxon/cluster"
	"paxon/command/internal/cli"
	"paxon/seasons"
)

// Exit statuses.
const (
	statusFailure     = 1
	statusUsage       = 2
	statusInterrupted = 130
)

// Main runs the command line of the program and exits with the exit status. It does not return. The program
// knows the built-in seasons and those given here, in every combination that their claims allow. A season
// with Season.With takes parameters, as in --variant coded=3. See catalog.New for what a season needs.
//
// The command teach builds the program for js/wasm, and runs main again in a browser. So main must arrive at
// the same seasons without files, arguments and environment variables.
func Main(own ...seasons.Season) {
	os.Exit(execute(os.Args, own)) //nolint:revive // The program is this function.
}

func execute(args []string, own []seasons.Season) (status int) {
	p, err := newProgram(args, own)
	if err != nil {
		fmt.Fprintf(os.Stderr, "%s: the seasons that main gives to command.Main: %v\n", p.Name, err)
		return statusUsage
	}
	if bench.IsChild() {
		return bench.ServeChildWith(p.Catalog, tables.Systems()...)
	}
	if !slices.Contains(args, "--"+cluster.UntilStdinEnds) { // A parent shows the end of a short trace.
		abortOnCrash()
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	root := newRootCommand(p)
	root.SetOut(cli.Guard(os.Stdout))
	return run(ctx, root, args[min(1, len(args)):])
}

// run runs a command line and returns the exit status.
func run(ctx context.Context, root *cobra.Command, args []string) int {
	root.SetArgs(args)
	say := func(format string, args ...any) {
		cli.Say(root.ErrOrStderr(), "%s: %s\n", root.Name(), called(root, fmt.Sprintf(format, args...)))
	}
	command, err := root.ExecuteContextC(ctx)
	var usage *cli.UsageError
	var ended *cli.EndedError
	var resumable *cli.ResumableError
	switch {
	case err == nil:
		return 0
	case errors.As(err, &ended):
		return ended.Status
	case errors.As(err, &usage):
		say("%v\nSee %q.", advised(err), command.CommandPath()+" --help")
		return statusUsage
	case command.Context().Err() != nil && errors.As(err, &resumable):
		say("interrupted: %s", resumable.How)
		return statusInterrupted
	case command.Context().Err() != nil:
		say("interrupted")
		return statusInterrupted
	default:
		say("%v", err)
		return statusFailure
	}
}

// advised adds advice to the error for seasons that contradict each other.
func advised(err error) error {
	if _, contradict := errors.AsType[*seasons.ContradictionError](err); contradict {
		return fmt.Errorf("%w: leave one of them out", err)
	}
	return err
}

func newRootCommand(p cli.Program) *cobra.Command {
	p.Name = cmp.Or(p.Name, original)
	root := &cobra.Command{
		Use:   p.Name,
		Short: "Deliver messages in one order at all processes of a cluster, and keep a replicated store",
		Long: `Paxon makes all processes of a cluster deliver the same messages in the same
order, although processes crash and networks lose messages. The same algorithms
keep a replicated key-value store for Redis clients.

To begin, broadcast the lines of a file through three processes on this machine:

  paxon cluster FILE

Exit status: 0 for success, 1 for a failure, 2 for a mistake in the command line
or in a configuration file, 130 after an interruption. A crash ends by SIGABRT.`,
		Example: `  # Broadcast a file through three processes on this machine, and crash two of them.
  paxon cluster --crash 1@30 --crash 2@60 words.txt

  # Start the key-value store with three processes on this machine.
  paxon kv

  # Run one process of a cluster on several machines.
  paxon node --config node.yaml

  # Broadcast a message through that process, and print what it delivers.
  paxon send --to http://127.0.0.1:7201 hello
  paxon tail --to http://127.0.0.1:7201`,
		SilenceErrors: true,
		SilenceUsage:  true,
		Args:          noArguments,

		PersistentPreRun: heedHangUps,

		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	root.CompletionOptions.HiddenDefaultCmd = true
	withVersion(root)
	root.SetFlagErrorFunc(flagMistake)
	addGroup(root, "Start here:", newClusterCommand(p), newKVCommand(p))
	addGroup(root, "Run a cluster on several machines:",
		newNodeCommand(p), newSendCommand(), newTailCommand(), newVariantsCommand(p), newDisksCommand(),
		newMemoryCommand(p))
	addGroup(root, "Operate a cluster:", newStatusCommand(), newLogLevelCommand(), newMembersCommand(),
		newCheckCommand(p), newCertsCommand(), newBackupCommand(), newRestoreCommand(p))
	addGroup(root, "Test and measure:",
		newBenchCommand(p), newTortureCommand(p), newSimCommand(p), newExploreCommand(p),
		newKillboardCommand(), newHistoryCommand(), newDrawCommand(), newExportCommand())
	addGroup(root, "Teach and learn:", newTeachCommand(p), newLabCommand(p))
	nameAll(root, root)
	return root
}

// addGroup adds commands that the help lists together.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title})
	for _, c := range commands {
		c.GroupID = title
	}
	root.AddCommand(commands...)
}
