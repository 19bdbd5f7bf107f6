package operate

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/command/internal/shell"
)

func newMembersCommand() *cobra.Command {
	var m clientcmd.Members
	c := &cobra.Command{
		Use:   "members",
		Short: "List, add and remove the processes of a broadcast cluster while it serves",
		Long: `List, add and remove the processes of a broadcast cluster while it serves. A
majority must be up. A command waits until its change is in force. After an
interruption the cluster completes the change by itself, and the same command
waits for it again, or "cancel" calls it off. Several of these commands may run
at once.

"paxon node --join URL" adds a process without these commands. For "add" and
"replace", a new process needs a number that the cluster has never had, an empty
directory, and "join: true" in its configuration. It counts for no quorum until
it has caught up. A removed process stops by itself once no other needs it. Do
not stop it earlier.

For a store, see "paxon kv members".`,
		Example: `  paxon members list
  paxon members add 4=10.0.0.4:7101 5=10.0.0.5:7101
  paxon members replace 3 6=10.0.0.6:7101`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	addEditFlags(&m, c.PersistentFlags())
	c.AddCommand(&cobra.Command{
		Use: "list", Short: "List the processes and their roles", Example: "  paxon members list",
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error { return m.List(c.Context(), c.OutOrStdout()) },
	}, newMembersAddCommand(&m), editing(&m, &cobra.Command{
		Use: "remove ID...", Short: "Remove processes for ever, whether they run or not",
		Example: "  paxon members remove 3",
	}, removal), editing(&m, &cobra.Command{
		Use:   "replace OLD NEW=HOST:PORT...",
		Short: "Add process NEW and remove process OLD, or several such pairs",
		Example: `  paxon members replace 3 4=10.0.0.4:7101

  # Move the whole cluster, in one step.
  paxon members replace 1 4=10.0.1.4:7101 2 5=10.0.1.5:7101 3 6=10.0.1.6:7101`,
	}, replacement), editing(&m, &cobra.Command{
		Use: "lead ID", Short: "Make a member lead until it restarts, as before maintenance of the leader",
		Example: "  paxon members lead 2",
	}, leadership), newMembersSetCommand(&m), editing(&m, &cobra.Command{
		Use: "cancel", Short: "Call off the change of members that waits",
		Long: `Call off the change of members that waits. The present members stay. The new
processes of that change are removed, and their numbers are never used again.
An earlier learner stays a learner. A step that is decided is not undone.`,
		Example: "  paxon members cancel", Args: shell.NoArguments,
	}, func(e *client.Edit, _ []string) error {
		e.Cancel = true
		return nil
	}))
	return c
}

func addEditFlags(m *clientcmd.Members, f *pflag.FlagSet) {
	m.AddFlags(f, clientcmd.Fallback)
	f.StringVar(&m.Format, "format", "text", "`FORMAT` of the output: text or json")
	f.DurationVar(&m.Timeout, "timeout", 0, "how long to wait for the result; 0 is for ever")
}

// editing completes a command whose arguments make an edit.
func editing(
	m *clientcmd.Members, c *cobra.Command, read func(e *client.Edit, args []string) error,
) *cobra.Command {
	c.RunE = func(c *cobra.Command, args []string) error {
		var e client.Edit
		if len(args) == 0 && c.Args == nil {
			return cli.Usagef("no arguments: expected %s", c.Use)
		}
		if err := read(&e, args); err != nil {
			return err
		}
		return m.Edit(c.Context(), c.OutOrStdout(), c.ErrOrStderr(), e)
	}
	return c
}

func removal(e *client.Edit, args []string) error {
	for _, s := range args {
		id, err := cli.ParseID(s)
		if err != nil {
			return err
		}
		e.Remove = append(e.Remove, id)
	}
	return nil
}

func replacement(e *client.Edit, args []string) error {
	if len(args)%2 != 0 {
		return cli.Usagef("%d arguments: expected pairs of OLD and NEW=HOST:PORT", len(args))
	}
	for i := 0; i < len(args); i += 2 {
		added, err := clientcmd.Named(e, args[i+1])
		if e.Add = append(e.Add, added...); err == nil {
			err = removal(e, args[i:i+1])
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func leadership(e *client.Edit, args []string) (err error) {
	if e.Leader, err = cli.ParseID(args[0]); len(args) > 1 || err == nil && e.Leader == 0 {
		return cli.Usagef("%q: expected the ID of one member", args)
	}
	return err
}

func newMembersAddCommand(m *clientcmd.Members) *cobra.Command {
	var learner bool
	c := editing(m, &cobra.Command{
		Use: "add ID[=HOST:PORT]...", Short: "Add members or learners, or change a role or an address",
		Example: `  paxon members add 4=10.0.0.4:7101 5=10.0.0.5:7101

  # A process that delivers, and that no quorum waits for. Later, a member.
  paxon members add --learner 6=10.0.0.6:7101
  paxon members add 6

  # Member 2 has moved, with its directory.
  paxon members add 2=10.0.1.2:7101`,
	}, func(e *client.Edit, args []string) (err error) {
		if e.Add, err = clientcmd.Named(e, args...); learner {
			e.Add, e.Learn = nil, e.Add
		}
		return err
	})
	c.Flags().BoolVar(&learner, "learner", false, "the processes become or stay learners")
	return c
}

func newMembersSetCommand(m *clientcmd.Members) *cobra.Command {
	var limits client.Limits
	c := editing(m, &cobra.Command{
		Use: "set", Short: "Change the limits that all processes share",
		Long: `Change the limits that all processes share, at one instance for all. Leave the
configuration files as they are: they have the limits that the cluster began
with, also those of processes that join later.`,
		Example: "  paxon members set --window 64", Args: shell.NoArguments,
	}, func(e *client.Edit, _ []string) error {
		if e.Limits = limits; limits == (client.Limits{}) {
			return cli.Usagef("no limit above 0: expected --window, --client-idle or --clients")
		}
		return nil
	})
	f := c.Flags()
	f.Uint64Var(&limits.Window, "window", 0, "so many `INSTANCES` may be in flight")
	f.Uint64Var(&limits.ClientIdle, "client-idle", 0, "a client may be silent for so many `INSTANCES`")
	f.IntVar(&limits.Clients, "clients", 0, "so many `CLIENTS` are remembered")
	return c
}
