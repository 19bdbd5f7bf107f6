//go:build !js

package command

import (
	"cmp"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"paxon/bench"
	"paxon/bench/tables"
	"paxon/command/internal/cli"
	"paxon/command/internal/operate"
	"paxon/command/internal/shell"
	"paxon/seasons"
)

// Main runs the command line of the program and exits with the exit status. It does not return. The program
// knows the built-in seasons and those given here, in every combination that their claims allow. A season
// with Season.With takes parameters, as in --variant coded=3. See catalog.New for what a season needs.
//
// The command teach builds the program for js/wasm, and runs main again in a browser. So main must arrive at
// the same seasons without files, arguments and environment variables.
func Main(own ...seasons.Season) {
	MainWithPayload(nil, own...)
}

// MainWithPayload is Main for a program that makes the payloads of its benchmarks itself, such as the
// commands of its application. The command bench uses them for each load with keys: see bench.Payload.
func MainWithPayload(payload bench.Payload, own ...seasons.Season) {
	os.Exit(execute(os.Args, payload, own)) //nolint:revive // The program is this function.
}

func execute(args []string, payload bench.Payload, own []seasons.Season) (status int) {
	p, err := shell.NewProgram(args, own)
	if err != nil {
		fmt.Fprintf(os.Stderr, "%s: the seasons that main gives to command.Main: %v\n", p.Name, err)
		return shell.StatusUsage
	}
	p.Payload = payload
	if bench.IsChild() {
		return bench.Config{Catalog: p.Catalog, Payload: payload}.ServeChild(tables.Systems()...)
	}
	return shell.Execute(newRootCommand(p), args)
}

func newRootCommand(p cli.Program) *cobra.Command {
	p.Name, p.Offered = cmp.Or(p.Name, shell.Original), p.Catalog.Offered()
	root := &cobra.Command{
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
	}
	return shell.Root(p, root,
		shell.Grouped("Start here:", newClusterCommand(p), operate.NewKVCommand(p)),
		operate.Running(p, newVariantsCommand(p)),
		operate.Operating(p),
		shell.Grouped("Test and measure:",
			newBenchCommand(p), newTortureCommand(p), newSimCommand(p), newExploreCommand(p),
			newKillboardCommand(), newHistoryCommand(), newDrawCommand(), newExportCommand()),
		shell.Grouped("Teach and learn:", newTeachCommand(p), newLabCommand(p)))
}
