package operate

import (
	"cmp"
	"os"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/command/internal/backupcmd"
	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
)

func newBackupCommand() *cobra.Command {
	var b backupcmd.Backup
	var verify bool
	c := &cobra.Command{
		Use:   "backup FILE",
		Short: "Save the history of a cluster or the keys of a store, or verify a backup",
		Long: `Save the history of a broadcast cluster, or the keys of a store, while it runs.
The backup has everything that was acknowledged before it began. FILE appears
once it is complete, and "-" is standard output. "paxon restore" begins a new
cluster on it. If a process cannot read a part of its history, the other
processes of --to supply that part.

For a store, --to is redis://HOST:PORT, or rediss:// for TLS. Only the engine
ordered gives all keys as of one moment.

For a state machine, --to is where its program serves api.NewReplica. A process
refuses a backup of its history if that would not restore its machine.

If a majority is lost for good, stop a surviving process and give its directory
to --dir. That backup lacks whatever the others have decided without it. For a
state machine, use --stale at a running survivor, or machine.SalvageBackup.

docs/backup.md is the manual.`,
		Example: `  paxon backup --to http://10.0.0.1:7201 demo.backup
  paxon backup --to redis://10.0.0.1:6379 - | gzip > shop.backup.gz

  # Check a file, and see what it holds.
  paxon backup --verify demo.backup

  # After the loss of a majority.
  paxon backup --dir /var/lib/paxon demo.backup`,
		Args: oneBackup,
		RunE: func(c *cobra.Command, args []string) error {
			if err := alone(c.Flags(), "verify", "dir"); err != nil {
				return err
			}
			if verify {
				return backupcmd.Verify(c.Context(), args[0], backupStreams(c))
			}
			if c.Flags().Changed("dir") && b.Dir == "" {
				return cli.Usagef("--dir is empty: expected the directory of a stopped process")
			}
			err := cmp.Or(cli.CheckDirectory("dir", b.Dir), cli.CheckPositive("timeout", b.Timeout))
			if err != nil {
				return err
			}
			return b.Take(c.Context(), args[0], backupStreams(c))
		},
	}
	f := c.Flags()
	b.Connection.AddFlags(f, clientcmd.Fallback)
	clientcmd.AddPasswordFlags(f, &b.Password, &b.PasswordFile)
	f.StringVar(&b.Dir, "dir", "",
		"read the `DIRECTORY` of a stopped process instead, and change nothing in it")
	f.BoolVar(&b.Stale, "stale", false,
		"take what a process of a broadcast has delivered, or a replica has applied, without a quorum: "+
			"any number of later messages may be missing")
	f.DurationVar(&b.Timeout, "timeout", 10*time.Second,
		"how long a process of a broadcast, or a replica, may take to catch up with a quorum")
	f.BoolVar(&verify, "verify", false, "take no backup: read FILE, check all of it, and describe it")
	return c
}

func newRestoreCommand(p cli.Program) *cobra.Command {
	r := backupcmd.Restore{Program: p}
	c := &cobra.Command{
		Use:   "restore --config CONFIG FILE",
		Short: "Prepare a process of a new cluster from a backup",
		Long: `Prepare the directory of one process of a new cluster from the backup in FILE, or
"-" for standard input. Do so for each process with the same file, and then start
them as usual. The directory must be empty or missing. After a failure or an
interruption it is as it was.

The backup may be of a broadcast, a store or a state machine. The configuration is
that of "paxon node" or "paxon kv node". If the program of a state machine has
another kind, give --dir and --cluster instead.

The name of the cluster must end in the id of the backup, as "paxon backup" prints
it. So its processes refuse the old cluster, and those of another backup. The
number of processes, the variant and the engine may differ from the old ones.

Never restore one process of a running cluster: it would forget its promises.
Replace it instead, by "paxon members" or "paxon kv members".

docs/backup.md is the manual.`,
		Example: `  # With "cluster: demo-restored-4f2a9c1b07d3" in node.yaml, on each machine:
  paxon restore --config node.yaml demo.backup
  paxon node --config node.yaml

  gunzip < shop.backup.gz | paxon restore --config kv.yaml -

  # A state machine.
  paxon restore --dir /var/lib/tasks --cluster tasks-restored-4f2a9c1b07d3 tasks.backup`,
		Args: oneBackup,
		RunE: func(c *cobra.Command, args []string) error {
			r.From.Environment = os.Environ()
			switch {
			case (r.Dir == "") != (r.Cluster == ""), r.Dir != "" && r.From.File != "":
				return cli.Usagef("--dir or --cluster: expected both of them, and no --config")
			case r.Dir == "" && r.From.File == "" && !r.From.Has("cluster"):
				return cli.Usagef("no --config: expected the configuration of the new process, or " +
					"PAXON_CLUSTER and the other variables")
			}
			return r.Run(c.Context(), args[0], backupStreams(c))
		},
	}
	f := c.Flags()
	f.StringVar(&r.From.File, "config", "",
		"the `CONFIG` of the new process, in YAML; PAXON_* variables override it")
	f.StringVar(&r.Dir, "dir", "", "the data `DIRECTORY` of a state machine's process, in place of --config")
	f.StringVar(&r.Cluster, "cluster", "", "the `NAME` of the new cluster, with --dir")
	return c
}

func oneBackup(_ *cobra.Command, args []string) error {
	if len(args) != 1 || args[0] == "" {
		return cli.Usagef(`%d arguments: expected one: the file of the backup, or "-"`, len(args))
	}
	return nil
}

// alone refuses any other flag beside one of those named.
func alone(f *pflag.FlagSet, names ...string) (err error) {
	for _, name := range names {
		f.Visit(func(other *pflag.Flag) {
			if err == nil && f.Changed(name) && other.Name != name {
				err = cli.Usagef("--%s with --%s: expected no other flag", name, other.Name)
			}
		})
	}
	return err
}

func backupStreams(c *cobra.Command) backupcmd.Streams {
	return backupcmd.Streams{In: c.InOrStdin(), Out: c.OutOrStdout(), Notes: c.ErrOrStderr()}
}
