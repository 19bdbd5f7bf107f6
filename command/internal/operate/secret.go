package operate

import (
	"errors"
	"io/fs"

	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/internal/tooling/output"
	"paxon/node/secure"
)

func newSecretCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "secret FILE",
		Short: "Make the one file that protects the links of a cluster",
		Long: `Make a file that turns on mutual TLS between the processes. Copy it to each
machine, and add "tls: {secret: FILE}" to each configuration. The same file serves
later members, and a restored cluster.

Whoever has the file can pass for any process, so only its owner may read it. An
existing file is never replaced. docs/security.md tells how to rotate the secret.`,
		Example: `  paxon secret cluster.pem`,
		RunE: func(c *cobra.Command, args []string) error {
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
		},
	}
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
