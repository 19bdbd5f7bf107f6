# The process that paxon.service runs. All keys are in /usr/share/doc/paxon/docs/configuration.md.
#
#   paxon check --config /etc/paxon/node.yaml           # whether a process can start on this file
#   systemctl enable --now paxon                        # start it, now and with the machine
#   paxon init                                          # once, at one machine of a new cluster
#
# As it is, this file is a cluster of one process, to try things out. Before the first start of a real one,
# list all its processes. Later, "paxon members" changes them while the cluster runs.

# The same at all processes of a cluster. Others are refused.
cluster: demo

# Which of the peers this process is.
process: 1

# The processes that the cluster begins with, this one included: id: host:port that the others dial.
peers:
  1: 127.0.0.1:7101
#  2: 10.0.0.2:7101
#  3: 10.0.0.3:7101

# Stable storage of this process alone, on a local disk. A process that has lost it must not start again.
dir: /var/lib/paxon

# HTTP. Without a token, all programs of this machine may broadcast and read.
api: 127.0.0.1:7201

# Tokens, one on each line. Beyond loopback, api needs this file.
#apiTokenFile: /etc/paxon/token

# The most connections to it. It bounds the memory: see "Memory" in operations.md.
#apiConnections: 2048

# true for a process that "paxon members add" adds to a cluster.
#join: false

# The composition: "paxon variants" lists all.
#variant: fall+spring

# How much of the history is kept after all processes have delivered it. By default all is kept.
#retainBytes: 10GB

# How much more is kept for a process that is down. One that lacks more can never catch up.
# Set it together with retainBytes. The log warns at half of it.
#absentBytes: 50GB

# Mutual TLS between the processes, which peers on other machines need. "paxon secret cluster.pem" makes the
# file once. On each machine: install -o paxon -m 600 cluster.pem /etc/paxon
#tls: {secret: /etc/paxon/cluster.pem}

# The ports that need no credential beyond loopback, because a firewall keeps strangers out.
#trustedNetwork: [links, clients]

# The least severe level that is logged. journalctl --unit paxon shows the log.
# systemctl reload paxon applies a change.
#log: info
