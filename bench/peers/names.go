package main

// titleOf is the name of a system for people.
func titleOf(system string) string {
	switch system {
	case ours:
		return "Paxon (tuned)"
	case oursByDefault:
		return "Paxon (defaults)"
	case "etcd":
		return "etcd/raft (our driver)"
	case "etcd-packed":
		return "etcd/raft (our driver, packed)"
	case "etcd-keeping":
		return "etcd/raft (packed, keeps its log)"
	case "etcd-ready":
		return "etcd/raft (documented driver)"
	case "hashicorp":
		return "hashicorp/raft"
	case "hashicorp-memory":
		return "hashicorp/raft (in memory)"
	case "nats":
		return "NATS JetStream"
	case "nats-fast":
		return "NATS JetStream (fast publisher)"
	}
	return system
}
