//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/killboardcmd"
	"paxon/command/internal/shell"
	"paxon/internal/killboard"
)

func newKillboardCommand() *cobra.Command {
	var o killboardcmd.Options
	c := &cobra.Command{
		Use:   "killboard",
		Short: "Test the checkers: each part that is broken on purpose must be found",
		Long: `Paxon keeps parts and variants that are broken on purpose. This command runs
every checker on each of them, and prints which checker finds which broken part.

A cell such as "WC 14" means that property WC was violated, as it must be for
this part, at the 14th script, schedule, seed, crash or state. In brackets it is
another property than expected. A dot means that the checker found nothing. A
blank means that it does not apply.

The first checkers are the layers of the conformance suites. "sim" is random
runs of a whole variant with the part in it, and "explore" a search of all
states within small bounds.

Exit status: 1 if no checker finds an expected violation of some broken part.`,
		Example: `  paxon killboard
  paxon killboard --part register --budget 10000
  paxon killboard --only composition/rounds-restart --json`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	f := c.Flags()
	f.StringVar(&o.Part, "part", "",
		"check only broken parts of the kind `PART`: one of "+cli.List(killboard.Parts()))
	f.StringVar(&o.Only, "only", "",
		"check only the broken part `NAME`, such as register/minority or minority")
	f.IntVar(&o.Budget, "budget", 0,
		"number of seeds for each random checker; 0 for the default of each")
	f.BoolVar(&o.JSON, "json", false, "print the board as JSON")
	f.BoolVar(&o.Markdown, "markdown", false, "print the board as Markdown")
	return c
}
