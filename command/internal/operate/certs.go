package operate

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/certscmd"
)

func newCertsCommand() *cobra.Command {
	var o certscmd.Options
	c := &cobra.Command{
		Use:   "certs --cluster NAME PROCESS[=HOST,...]...",
		Short: "Make a CA and certificates for a test cluster",
		Long: `Make certificates for the processes and clients of a test cluster. The first run
in a directory also makes the CA, and a certificate for a client. Later runs use
the same CA.

The certificate of a process has its cluster and number, which the links check.
It also serves for the HTTP API and the store, at localhost and the given hosts.

A Byzantine variant also needs keys that sign. With --signing, each given process
and client gets NAME.sign.key and a line in public.keys, unless it has these.

Only their owner can read the keys. Files are replaced only with --renew, and
the CA and keys that sign never are. A renewed certificate keeps its hosts, unless
others are given. For production, see "paxon secret" and docs/security.md.`,
		Example: `  # Three processes on this machine.
  paxon certs --cluster demo 1 2 3

  # Four processes of a Byzantine variant.
  paxon certs --cluster demo --dir wary --signing 1 2 3 4

  # Later: one more process, on another machine, and one more client.
  paxon certs --cluster demo --client grafana 4=db4.example.com,10.0.0.4

  # Replace the certificate of process 1. A running process reads it by itself.
  paxon certs --cluster demo --renew 1`,
		RunE: func(c *cobra.Command, processes []string) error {
			return certscmd.Run(o, processes, c.OutOrStdout())
		},
	}
	flags := c.Flags()
	flags.StringVar(&o.Cluster, "cluster", "",
		"`NAME` of the cluster, as in the configurations of its processes")
	flags.StringVar(&o.Dir, "dir", "certs", "`DIRECTORY` of the CA and the certificates")
	flags.StringArrayVar(&o.Clients, "client", nil,
		"make a certificate for the client `NAME`; may be repeated")
	flags.IntVar(&o.Days, "days", 365, "the certificates are valid for `N` days")
	flags.BoolVar(&o.Renew, "renew", false,
		"replace the certificates and keys of the given processes and clients")
	flags.BoolVar(&o.Signing, "signing", false, "also make Ed25519 keys, for a Byzantine variant")
	return c
}
