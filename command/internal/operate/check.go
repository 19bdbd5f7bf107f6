package operate

import (
	"cmp"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"paxon/command/internal/backupcmd"
	"paxon/command/internal/cli"
	"paxon/command/internal/nodecmd"
	"paxon/node"
)

func newCheckCommand(p cli.Program) *cobra.Command {
	k := nodecmd.Check{Program: p}
	var dir string
	c := &cobra.Command{
		Use:   "check --config FILE...",
		Short: "Check the configuration or the data of a process, or compare configurations",
		Long: `Check a node.yaml or a kv.yaml, and print how it is understood. The check covers:

  - every key, with the PAXON_* variables that override it;
  - the files of TLS, and that the certificate names this cluster and process;
  - the files of tokens and passwords, and the program of onLeader;
  - that this user may write to the directory;
  - that a directory in use belongs to this process, variant, peers and limits.

It names all mistakes at once, except that it looks at ports, files and the
directory only once the keys are valid.

Nothing is started, changed or locked, so the process may be running. No secret
is printed.

Several files are also compared: they must describe different processes of one
cluster. The environment is ignored then. Without a file, the environment alone
is checked.

With --dir the command checks data instead. It reads all records, the history
and the snapshots of a stopped process, and names each damaged file. It also
says whether the process may have voted on that directory.

The exit status is 0 if all is valid, 2 after a mistake, and 1 after damage.`,
		Example: `  # Before a start or a restart, as the user of the process.
  paxon check --config /etc/paxon/node.yaml

  # Compare the files of a cluster before they are copied to its machines.
  paxon check --keys-only 1.yaml 2.yaml 3.yaml

  # Look for damage in old data.
  paxon check --dir /var/lib/paxon`,
		Args: cobra.ArbitraryArgs,
		RunE: func(c *cobra.Command, args []string) error {
			if c.Flags().Changed("dir") {
				if dir == "" || len(args) > 0 {
					return cli.Usagef("--dir: expected the directory of a stopped process, and no file")
				}
				if err := cmp.Or(alone(c.Flags(), "dir"), cli.CheckDirectory("dir", dir)); err != nil {
					return err
				}
				return backupcmd.Check(c.Context(), dir, c.OutOrStdout())
			}
			k.Files, k.Environment = append(k.Files, args...), os.Environ()
			if slices.Contains(k.Files, "") ||
				len(k.Files) == 0 && !(node.Source{Environment: k.Environment}).Has("cluster") {
				return cli.Usagef("no --config: expected a node.yaml or a kv.yaml, or PAXON_CLUSTER " +
					"and the other variables")
			}
			return k.Run(c.OutOrStdout())
		},
	}
	c.Flags().StringArrayVar(&k.Files, "config", nil, "configuration `FILE`; more may follow")
	c.Flags().BoolVar(&k.KeysOnly, "keys-only", false,
		"do not look at directories and other files, because the process runs elsewhere")
	c.Flags().StringVar(&dir, "dir", "", "read all data in the `DIRECTORY` of a stopped process instead")
	return c
}
