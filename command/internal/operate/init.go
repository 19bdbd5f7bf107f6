package operate

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/initcmd"
	"paxon/command/internal/shell"
)

func newInitCommand() *cobra.Command {
	var o initcmd.Init
	c := &cobra.Command{
		Use:   "init",
		Short: "Found a new cluster, whose processes wait on empty directories",
		Long: `Tell a new cluster that it is new. Start all its processes first, and then run
this command once, at one of them. It waits until that process is ready, and says
meanwhile what it awaits.

Processes on empty directories cannot tell a first start from missing volumes.
So they wait for this command. Never put it into a unit, or a script that runs
at each start: after a failed mount, it would begin a second, empty cluster.

The process keeps the permission in memory, until it stops. It refuses if a
member of an existing cluster has called it. Restored clusters, processes that
join, "paxon cluster" and plain "paxon kv" need no such command.

For a store, --to is redis://HOST:PORT or rediss://HOST:PORT.

Exit status: 0 once the process is ready, also if its cluster was founded before.`,
		Example: `  paxon init
  paxon init --to http://10.0.0.1:7201 --token-file token
  paxon init --to redis://127.0.0.1:6379`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			return o.Run(c.Context(), c.OutOrStdout(), shell.Notes(c))
		},
	}
	f := c.Flags()
	o.AddFlags(f, "only one")
	f.DurationVar(&o.Timeout, "timeout", 0, "how long to wait until the process is ready (default no limit)")
	return c
}
