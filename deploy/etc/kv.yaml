# The process that paxon-kv.service runs. All keys are in /usr/share/doc/paxon/docs/configuration.md.
#
#   paxon check --config /etc/paxon/kv.yaml             # whether a process can start on this file
#   systemctl enable --now paxon-kv                     # start it, now and with the machine
#   paxon init --to redis://127.0.0.1:6379              # once, at one machine of a new cluster
#
# As it is, this file is a cluster of one process, to try things out. "paxon kv members" adds others while
# it runs.

# The same at all processes of a cluster. Others are refused.
cluster: shop

# Which of the peers this process is.
process: 1

# The processes that the cluster begins with, this one included: id: host:port that the others dial.
peers:
  1: 127.0.0.1:7111
#  2: 10.0.0.2:7111
#  3: 10.0.0.3:7111

# Stable storage of this process alone, on a local disk. A process that has lost it must not start again.
dir: /var/lib/paxon-kv

# For clients of Redis. Without a password, all programs of this machine may read and write.
redis: 127.0.0.1:6379

# Passwords, one on each line. Beyond loopback, redis and metrics need this file.
#requirepassFile: /etc/paxon/password

# The most connections to it. It bounds the memory: see "Memory" in operations.md.
#redisConnections: 10000

# HTTP for /metrics, the probes and "paxon status".
#metrics: 127.0.0.1:7211

# The same at all processes, and only a restore changes it. With ordered, commands on several keys are atomic.
# The engine registers has no leader, and refuses such commands. A new store must name its engine.
engine: ordered

# true for a process that "paxon kv members add" adds to a cluster.
#join: false

# Mutual TLS between the processes, which peers on other machines need. "paxon secret cluster.pem" makes the
# file once. On each machine: install -o paxon -m 600 cluster.pem /etc/paxon
#tls: {secret: /etc/paxon/cluster.pem}

# The ports that need no credential beyond loopback, because a firewall keeps strangers out.
#trustedNetwork: [links, clients]

# The least severe level that is logged. journalctl --unit paxon-kv shows the log.
# systemctl reload paxon-kv applies a change.
#log: info
