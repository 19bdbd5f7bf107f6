package serve

import (
	"cmp"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/operate"
	"paxon/command/internal/shell"
	"paxon/seasons"
)

// Main runs the command line of the program and exits with the exit status. It does not return. The program
// knows the built-in seasons and those given here, as with command.Main. Call it before anything else,
// because a command may start the program again.
func Main(own ...seasons.Season) {
	os.Exit(execute(os.Args, own)) //nolint:revive // The program is this function.
}

func execute(args []string, own []seasons.Season) (status int) {
	p, err := shell.NewProgram(args, own)
	if err != nil {
		fmt.Fprintf(os.Stderr, "%s: the seasons that main gives to serve.Main: %v\n", p.Name, err)
		return shell.StatusUsage
	}
	return shell.Execute(newRootCommand(p), args)
}

func newRootCommand(p cli.Program) *cobra.Command {
	p.Name = cmp.Or(p.Name, shell.Original)
	return shell.Root(p, &cobra.Command{
		Short: "Run and operate a cluster that delivers messages in one order, or keeps a replicated store",
		Example: `  # Run one process of a cluster, and look at all its members.
  paxon node --config node.yaml
  paxon status --to http://127.0.0.1:7201`,
	}, operate.Running(p, operate.NewKVCommand(p)), operate.Operating(p))
}
