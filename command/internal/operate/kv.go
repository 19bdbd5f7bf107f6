package operate

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/kvcmd"
	"paxon/command/internal/shell"
	"paxon/node"
)

// NewKVCommand is the command kv, with those below it.
func NewKVCommand(p cli.Program) *cobra.Command {
	o := kvcmd.Cluster{Program: p.Name}
	c := &cobra.Command{
		Use:   "kv",
		Short: "Start a replicated key-value store for Redis clients on this machine",
		Long: `Start processes on this machine that keep a key-value store together, and serve
Redis clients. Values are strings, hashes and sorted sets. Process 1 listens at
--port, the others at the ports after it. A client may use any process, and the
store works as long as a majority of the processes runs. Commands are
linearizable, and a change is on the disks of a majority before it is
acknowledged.

A new store gets the engine ordered, where commands and transactions on several
keys are atomic. The engine registers has no leader, and refuses such commands.
With --split-commands, it carries out MSET, MGET, DEL and the like key by key.

The command runs until Ctrl-C. It does not restart a process that dies:
"paxon kv node --config DIR/ID.yaml" does. A later run with the same --dir
continues with the same data and engine. The first run refuses a directory that
has such a file already.

A password comes only from --password-file. Without that flag, the command
refuses to start if PAXON_REQUIREPASS or PAXON_REQUIREPASS_FILE is set.

docs/store.md is the manual for clients.`,
		Example: `  paxon kv

  # In another terminal, at any of the processes:
  redis-cli -p 6379 set greeting hello
  redis-cli -p 6380 get greeting

  # A store without a leader, and with a password.
  paxon kv --engine registers --dir counters --password-file passwords

  # Which processes the store has.
  paxon kv members list`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	f := c.Flags()
	shell.AddProcessesFlag(f, &o.Processes, node.MaxProcesses)
	f.StringVarP(&o.Dir, "dir", "d", "paxon-kv",
		"keep the storage and the configurations of the processes in the directory `DIR`")
	f.IntVarP(&o.Port, "port", "p", 6379, "`PORT` of process 1 for clients")
	f.BoolVar(&o.NoFsync, "no-fsync", false,
		"do not wait for the disks: a crash of a machine may lose any number of acknowledged changes")
	f.StringVar(&o.Engine, "engine", "",
		"replicate a new store by `ENGINE`: ordered (the default), registers, generalized, "+
			"generalized=centered or generalized=unique")
	f.BoolVar(&o.SplitCommands, "split-commands", false,
		"with another engine than ordered, allow the commands that it cannot carry out atomically")
	f.StringVar(&o.PasswordFile, "password-file", "", "make clients give a line of `FILE` as their password")
	c.AddCommand(newKVNodeCommand(), newKVMembersCommand())
	return c
}

func newKVMembersCommand() *cobra.Command {
	var m kvcmd.Members
	c := &cobra.Command{
		Use:   "members",
		Short: "List, add and remove the processes of a store while it serves",
		Long: `List, add and remove the processes of a store while it serves. A majority must
be up. A command that adds or removes waits until the change is complete. After
an interruption the cluster completes the change by itself, and the same command
waits for it again, or "cancel" calls it off. Several of these commands may run
at once.

To add a process, first start it with "join: true" in its configuration: see
"paxon kv node --help". Stop a removed process only after the command has ended.

A member does two things: it keeps copies of the data, and it serves clients (as
a proposer). With --proposer a command changes only the second:
  - a process that is only a proposer serves clients, and no quorum waits for it
  - a process that is only an acceptor keeps copies, and refuses clients
At least one process must do both: without any proposer the cluster cannot be
changed any more. These changes are refused while members are being added or
removed.

With the engine ordered, every process has all keys and serves clients. A
proposer counts for no quorum there, and a removed process stops by itself.`,
		Example: `  paxon kv members list
  paxon kv members add 4=10.0.0.4:7101
  paxon kv members remove 3`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.PersistentFlags().StringArrayVar(&m.To, "to", []string{"127.0.0.1:6379"},
		"`ADDRESS` for clients of a process; may be repeated, in case that one does not answer")
	kvcmd.AddAccessFlags(c.PersistentFlags(), &m.Access)
	c.AddCommand(&cobra.Command{
		Use: "list", Short: "List the processes and their roles",
		Example: "  paxon kv members list", Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error { return m.List(c.Context(), c.OutOrStdout()) },
	}, newAddCommand(&m), newRemoveCommand(&m), &cobra.Command{
		Use: "replace OLD NEW=HOST:PORT", Short: "Add process NEW and remove process OLD",
		Example: "  paxon kv members replace 3 4=10.0.0.4:7101 --to 10.0.0.1:6379", Args: arguments(2),
		RunE: func(c *cobra.Command, args []string) error {
			return m.Replace(c.Context(), c.OutOrStdout(), c.ErrOrStderr(), args[0], args[1])
		},
	}, &cobra.Command{
		Use: "cancel", Short: "Call off the change of members that waits: the present members stay",
		Example: "  paxon kv members cancel --to 10.0.0.1:6379", Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			return m.Cancel(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	})
	return c
}

func newAddCommand(m *kvcmd.Members) *cobra.Command {
	var proposer bool
	c := &cobra.Command{
		Use: "add ID=HOST:PORT", Short: "Add a process, which the others reach at HOST:PORT",
		Example: `  paxon kv members add 4=10.0.0.4:7101 --to 10.0.0.1:6379
  paxon kv members add --proposer 5=10.0.0.5:7101 --to 10.0.0.1:6379`,
		Args: arguments(1),
		RunE: func(c *cobra.Command, args []string) error {
			return m.Add(c.Context(), c.OutOrStdout(), c.ErrOrStderr(), args[0], proposer)
		},
	}
	c.Flags().BoolVar(&proposer, "proposer", false,
		"add it only as a proposer: it serves clients and keeps no copies")
	return c
}

func newRemoveCommand(m *kvcmd.Members) *cobra.Command {
	var proposer bool
	c := &cobra.Command{
		Use: "remove ID", Short: "Remove a process",
		Example: `  paxon kv members remove 3 --to 10.0.0.1:6379
  paxon kv members remove --proposer 3 --to 10.0.0.1:6379`,
		Args: arguments(1),
		RunE: func(c *cobra.Command, args []string) error {
			return m.Remove(c.Context(), c.OutOrStdout(), c.ErrOrStderr(), args[0], proposer)
		},
	}
	c.Flags().BoolVar(&proposer, "proposer", false,
		"remove it only as a proposer: it refuses clients, and keeps its copies if it has any")
	return c
}

func arguments(n int) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if len(args) != n {
			return cli.Usagef("%d arguments: expected %q", len(args), c.Use)
		}
		return nil
	}
}
