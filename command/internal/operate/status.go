package operate

import (
	"time"

	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/command/internal/shell"
)

// askTime is how long the commands of this file wait for a process by default.
const askTime = 3 * time.Second

func newStatusCommand() *cobra.Command {
	var o clientcmd.Status
	c := &cobra.Command{
		Use:   "status",
		Short: "Show all processes of a cluster in one table",
		Long: `Show the whole cluster. One process in --to is enough: it asks the others over
its links. For a store, --to is redis://HOST:PORT, or the address under the key
metrics of its configuration.

A process that does not answer is shown as its peers see it. So is each other
process if the client has no credentials, or the variant is Byzantine:

  ready, not ready   its own answer; the reason follows the table
  connected          a process that has answered is connected to it
  silent             the same, but its heartbeats have stopped: it may hang
  unreachable        no process that has answered is connected to it

NEXT is the first instance that a process has not delivered, and LAG how far
that is behind the highest. If a process with a state machine has answered, LAG
also counts the instances that it has not applied. PENDING counts its messages
in flight.

Below the table follow the secrets that the processes use for their links, each
setting that differs between them, and their warnings, such as why snapshots
fail. None of these changes a state or the exit status. A client without
credentials sees only the kinds of the warnings. At the key metrics of a store,
the token is its password.

With a Byzantine variant, the view, the lag and "serving" need the word of f + 1
processes, if so many have answered. A leader that has signed two proposals for
one instance is named, with both signatures. With --public-keys this command
verifies them, and marks the process as a liar. Otherwise it is only accused.

Exit status: 0 if a process of --to is ready, so that the cluster can serve.
It is 1 if none is ready, or if the orders of the processes differ.`,
		Example: `  paxon status
  paxon status --to redis://127.0.0.1:6379

  export PAXON_TO=http://10.0.0.1:7201,http://10.0.0.2:7201,http://10.0.0.3:7201
  paxon status --watch
  paxon status --format json | jq '.processes[] | select(.state != "ready")'

  # Verify the evidence against a liar.
  paxon status --public-keys certs/public.keys

  # For the health check of a container.
  paxon status --ready`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error { return o.Run(c.Context(), c.OutOrStdout()) },
	}
	f := c.Flags()
	o.AddFlags(f, "may be repeated")
	f.StringVar(&o.Format, "format", "text", "`FORMAT` of the output: text or json")
	f.BoolVarP(&o.Watch, "watch", "w", false, "show the status again and again, until Ctrl-C")
	f.DurationVar(&o.Interval, "interval", time.Second, "time between two rounds of --watch")
	f.DurationVar(&o.Timeout, "timeout", askTime,
		"how long to wait for a process, after the lookup of its name")
	f.StringVar(&o.PublicKeys, "public-keys", "",
		"verify evidence against liars with the keys in `FILE` (or PAXON_PUBLIC_KEYS)")
	f.BoolVar(&o.Ready, "ready", false,
		"ask only whether each --to is ready, and fail otherwise; over HTTP that needs no credentials")
	return c
}

func newLogLevelCommand() *cobra.Command {
	var o clientcmd.LogLevel
	c := &cobra.Command{
		Use:   "log-level [LEVEL]",
		Short: "Show or change the log level of running processes",
		Long: `Print the log level of each process of --to. With LEVEL, change it first: trace,
debug, info, warning or error. The change lasts until the process restarts.

For a store, --to is the address under the key metrics of its configuration, and
the token is its password.`,
		Example: `  paxon log-level
  paxon log-level debug --to http://10.0.0.1:7201 --to http://10.0.0.2:7201`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 {
				return cli.Usagef("%d arguments: expected one level, or none", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			return o.Run(c.Context(), args, c.OutOrStdout())
		},
	}
	o.AddFlags(c.Flags(), "repeat it for each process")
	c.Flags().DurationVar(&o.Timeout, "timeout", askTime,
		"how long to wait for a process, after the lookup of its name")
	return c
}
