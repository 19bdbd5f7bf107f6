package operate

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"paxon/cmd/paxon/cluster"
	"paxon/command/internal/cli"
	"paxon/command/internal/nodecmd"
	"paxon/command/internal/shell"
	"paxon/internal/journal"
	"paxon/node"
)

const nodeHelp = `Run one process of a broadcast cluster until SIGTERM or SIGINT. The process then
finishes its requests and stops. Each process has a configuration file, for
instance process 1 of three:

  cluster: demo            # processes of different clusters refuse each other
  process: 1
  dir: ./data/1            # stable storage, for this process only
  peers:                   # id: host:port of all processes, this one included
    1: 10.0.0.1:7101
    2: 10.0.0.2:7101
    3: 10.0.0.3:7101
  api: 127.0.0.1:7201      # HTTP: a client that reaches it may broadcast and read
  tls: {secret: cluster.pem}   # the same file at all processes: see "paxon secret"

A port beyond loopback needs a credential: tls for the links, and a token or a
client CA for the API. Otherwise the key trustedNetwork must name it.

A new cluster waits until you run "paxon init" at one process.

These keys are optional:

  variant: fall+spring     # the same at all processes: see "paxon variants"
  disks: [/mnt/a, /mnt/b, /mnt/c]  # variants with summer only: the shared disks
  memory: /dev/shm/demo    # in their place, or with grant or table: see "paxon memory"
  listen: 0.0.0.0:7101     # where the other processes connect, if not at the address in peers
  codec: msgpack           # or hashicorp
  retainBytes: 10GB        # size of the history that is kept, by default all
  absentBytes: 50GB        # how much more is kept for a process that is down, by default no limit
  autoInit: true           # no "paxon init"; only for a cluster whose data may be lost
  join: true               # for a process that "paxon members add" adds later
  tls: {cert: p1.pem, key: p1.key, ca: ca.pem}   # your own CA in place of the secret
  keys: {private: p1.sign.key, public: public.keys}   # Byzantine variants only
  apiTLS: {cert: p1.pem, key: p1.key}            # HTTPS
  apiTokenFile: tokens     # bearer tokens of the API, one on each line
  trustedNetwork: [links, clients]   # ports that a firewall guards in place of a credential
  apiHosts: [paxon.example.com]      # public names of an API without credentials, such as a proxy's
  preset: lan              # or wan; timeouts and limits override single values
  log: info                # least severe level that is logged; SIGHUP reads it again
  logFormat: text          # or json
  onLeader: [/usr/local/bin/notify]   # runs when the leader changes

A later process needs no cluster, process or peers. It asks a member by --join or
the key joining, and its directory remembers the answer:

  dir: ./data/4
  joinAs: 10.0.0.4:7101    # where the other processes reach it
  api: 127.0.0.1:7201
  tls: {secret: cluster.pem}
  name: db4                # optional; an empty directory under an old name replaces that process
  joining: {role: member, tokenFile: tokens}   # a token of the member's API; or the role learner, or spare

Each key has an environment variable that overrides the file, such as PAXON_DIR,
PAXON_TLS_CA or PAXON_PEERS=1=10.0.0.1:7101,2=10.0.0.2:7101. With these, no file
is needed.

docs/configuration.md explains each key. A mistake in the configuration ends the
command with exit status 2, and a failure with 1. A process that was removed from
its cluster ends with 0.`

func newNodeCommand(p cli.Program) *cobra.Command {
	n := nodecmd.Node{Program: p}
	c := &cobra.Command{
		Use:   "node --config FILE",
		Short: "Run one process of a broadcast cluster, with an HTTP API",
		Long:  nodeHelp,
		Example: `  # Check the configuration, then start the process.
  paxon check --config node.yaml
  paxon node --config node.yaml

  # Once all processes of a new cluster run, at one of them:
  paxon init

  # Add a process to a running cluster.
  paxon node --config new.yaml --join http://10.0.0.1:7201

  # Use it.
  curl -d 'hello' http://127.0.0.1:7201/v1/broadcast
  curl http://127.0.0.1:7201/v1/status`,
	}
	addProcessFlags(c, "node.yaml", &n)
	addTestFlags(c, &n)
	return c
}

// addTestFlags adds the hidden flags by which other commands start a process.
func addTestFlags(c *cobra.Command, n *nodecmd.Node) {
	c.Flags().BoolVar(&n.SmallLimits, cluster.SmallLimits, false,
		"take checkpoints and forget clients all the time; the same at all processes")
	hide(c, cluster.SmallLimits)
	c.Flags().StringVar(&n.Journal, journal.Flag, "", "run the machine of paxon torture: memory or durable")
	hide(c, journal.Flag)
	c.Flags().StringVar(&n.Lies, cluster.Lies, "", "tell the lies of a `LIST`, such as equivocate, or all")
	hide(c, cluster.Lies)
}

// viaVariable begins the variable that the flag --join stands for.
const viaVariable = "PAXON_JOINING_VIA="

// addProcessFlags makes a command run a process from a configuration file, such as example.
func addProcessFlags(c *cobra.Command, example string, p nodecmd.Process) {
	var config string
	var via []string
	var check, untilStdinEnds bool
	c.Annotations = map[string]string{shell.StaysOnHangUp: "true"}
	c.Args = func(_ *cobra.Command, args []string) error {
		if len(args) > 0 {
			return cli.Usagef("argument %q: expected none; do you mean --config %s?", args[0], args[0])
		}
		return nil
	}
	c.RunE = func(c *cobra.Command, _ []string) error {
		from := node.Source{File: config}
		if !untilStdinEnds { // The processes of "paxon cluster" must not share one PAXON_DIR.
			from.Environment = os.Environ()
		}
		if len(via) > 0 {
			from.Environment = append(slices.DeleteFunc(from.Environment, func(v string) bool {
				return strings.HasPrefix(v, viaVariable)
			}), viaVariable+strings.Join(via, ","))
		}
		switch {
		case config == "" && !from.Has("cluster") && !from.Has("joining: via"):
			return cli.Usagef("no --config: expected the configuration of the process, such as %s, or "+
				"PAXON_CLUSTER and the other variables", example)
		case check:
			return nodecmd.Explain(p, from, c.OutOrStdout())
		case untilStdinEnds:
			return nodecmd.RunUntilEnd(c.Context(), p, from, c.InOrStdin(), c.ErrOrStderr())
		}
		return nodecmd.Run(c.Context(), p, from, c.ErrOrStderr())
	}
	c.Flags().StringVar(&config, "config", "",
		"configuration `FILE` of the process, in YAML; PAXON_* variables override it")
	if _, joins := p.(*nodecmd.Node); joins {
		c.Flags().StringArrayVar(&via, "join", nil,
			"`URL` of a member's API, which gives a new process its number; may be repeated")
	}
	c.Flags().BoolVar(&check, "check", false,
		"print how the configuration is understood, and do not start the process")
	c.Flags().BoolVar(&untilStdinEnds, cluster.UntilStdinEnds, false,
		"stop when standard input ends, which it does when the parent process dies")
	hide(c, cluster.UntilStdinEnds)
}

// hide leaves a flag that the command has out of its help.
func hide(c *cobra.Command, flag string) {
	if err := c.Flags().MarkHidden(flag); err != nil {
		panic(err)
	}
}
