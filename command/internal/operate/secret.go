package operate

import (
	"errors"
	"io/fs"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/command/internal/cli"
	"paxon/command/internal/secretcmd"
	"paxon/command/internal/shell"
	"paxon/internal/tooling/output"
	"paxon/node/secure"
)

const secretHelp = `Make a file that turns on mutual TLS between the processes. Copy it to each
machine, and add "tls: {secret: FILE}" to each configuration. The same file serves
later members, and a restored cluster.

Whoever has the file can pass for any process, so only its owner may read it. An
existing file is never replaced, except with --rotate.

With --rotate, FILE is the one that the running process on this machine uses, and
NEW has the secret that takes its place. Run that command on each machine, at the
same time or one after the other without waiting for its end. It adds the new
secret, signs with it once all processes accept it, and drops the old one once all
sign with the new. It says whom it awaits, and may be interrupted and repeated.
The cluster serves meanwhile. The command asks only the process of --to, which
for a store is redis://HOST:PORT. No secret travels over the links.`

func newSecretCommand() *cobra.Command {
	var rotate secretcmd.Rotate
	c := &cobra.Command{
		Use:   "secret [--rotate NEW] FILE",
		Short: "Make or rotate the one file that protects the links of a cluster",
		Long:  secretHelp,
		Example: `  paxon secret cluster.pem

  # Make a new secret once, copy it to each machine, and run this on each.
  paxon secret --rotate new.pem /etc/paxon/cluster.pem`,
		RunE: func(c *cobra.Command, args []string) error {
			if c.Flags().Changed("rotate") {
				if len(args) != 1 {
					return cli.Usagef("%d arguments: expected one, the file that the process uses", len(args))
				}
				return rotate.Run(c.Context(), args[0], c.OutOrStdout(), shell.Notes(c))
			}
			return makeSecret(c, args)
		},
	}
	f := c.Flags()
	f.StringVar(&rotate.New, "rotate", "",
		"replace the secret in FILE by the one in the file `NEW`, or on standard input for \"-\"")
	rotate.AddFlags(f, "that on this machine, with --rotate")
	f.DurationVar(&rotate.Timeout, "timeout", 0, "how long --rotate waits for the others (default no limit)")
	return c
}

func makeSecret(c *cobra.Command, args []string) (err error) {
	c.LocalNonPersistentFlags().VisitAll(func(f *pflag.Flag) {
		if f.Changed {
			err = cli.Usagef("--%s without --rotate: expected no flag for a new file", f.Name)
		}
	})
	if err != nil {
		return err
	}
	if len(args) != 1 {
		return cli.Usagef("%d arguments: expected one, the new file, such as cluster.pem", len(args))
	}
	if err := writeSecret(args[0]); err != nil {
		return err
	}
	cli.Say(c.OutOrStdout(), "Copy %s to each machine, for the user of the process alone.\n"+
		"Then name it in each configuration, as by:\n\n"+
		"  tls: {secret: /etc/paxon/cluster.pem}\n", args[0])
	return nil
}

func writeSecret(path string) error {
	if path == "" || path == "-" {
		return cli.Usagef("file %q: expected the name of a new file, such as cluster.pem", path)
	}
	secret, err := secure.NewSecret()
	if err != nil {
		return err
	}
	err = output.WriteAll(map[string]output.Content{
		path: {Bytes: secret, Mode: output.Private, Exact: true, New: true},
	})
	if errors.Is(err, fs.ErrExist) {
		return cli.Usagef("%s exists, and a cluster may depend on it: expected the name of a new file", path)
	}
	return err
}
