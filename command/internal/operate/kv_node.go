package operate

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/nodecmd"
)

func newKVNodeCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "node --config FILE",
		Short: "Run one process of a store, for a cluster on several machines",
		Long: `Run one process of a store until SIGTERM or SIGINT. The process then finishes
its requests and stops. Each process has a configuration file, for instance
process 1 of three:

  cluster: shop             # processes of different clusters refuse each other
  process: 1
  dir: ./data/1             # stable storage, for this process only
  redis: 127.0.0.1:6379     # where clients connect
  engine: ordered           # or registers, which has no leader: see docs/store.md
  peers:                    # id: host:port of the processes that the cluster begins with
    1: 10.0.0.1:7101
    2: 10.0.0.2:7101
    3: 10.0.0.3:7101
  tls: {secret: cluster.pem}   # the same file at all processes: see "paxon secret"

A new cluster waits until you run this at one process:

  paxon init --to redis://127.0.0.1:6379

These keys are optional:

  listen: 0.0.0.0:7101      # where the other processes connect, if not at the address in peers
  fsync: true               # with false, a crash of a machine may lose any change
  prepare: 2                # with registers: size of a prepare quorum, or lists of ids
  accept: [[1, 2], [1, 3], [2, 3]]   # the same for accept quorums; each meets every prepare quorum
  splitCommands: true       # not with ordered: allows commands that are not atomic, such as MSET
  requirepassFile: pass     # clients must give one of its lines; or requirepass: TEXT
  redisTLS: {cert: p1.crt, key: p1.key}   # TLS for clients; with ca, they need certificates
  tls: {cert: p1.crt, key: p1.key, ca: ca.crt}      # your own CA in place of the secret
  trustedNetwork: [links, clients]   # ports that a firewall guards in place of a credential
  autoInit: true            # no "paxon init"; only for a store whose data may be lost
  metrics: 127.0.0.1:9101   # serves /metrics, /healthz and /readyz over HTTP
  preset: lan               # or wan, with longer time-outs
  log: info                 # least severe level that is logged
  logFormat: text           # or json

A port beyond loopback needs a credential: tls for the links, and a password or a
client CA for the others. Otherwise the key trustedNetwork must name it.

Each key has an environment variable that overrides the file, such as
PAXON_REQUIREPASS or PAXON_TLS_CA.

For a process that is added later, peers lists some of the members and the
process itself. One more key makes it wait until "paxon kv members add" adds it:

  join: true

An id belongs to one directory for ever. A process that has lost its disk is
replaced by one with another id: see "paxon kv members replace". The other
processes refuse the old id with a new directory.

A command without an answer from a majority fails after 2 s. Clients must wait
longer, 3 s or more: a client that gives up earlier may send the same change
twice. docs/store.md is the manual for clients.

docs/configuration.md explains each key. A mistake in the configuration ends the
command with exit status 2, and a failure with 1.`,
		Example: `  # See how the configuration is understood, then start the process.
  paxon kv node --config kv.yaml --check
  paxon kv node --config kv.yaml`,
	}
	addProcessFlags(c, "kv.yaml", nodecmd.KV{})
	return c
}
