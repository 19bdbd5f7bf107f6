// Command etcd serves etcd's v3 API on Paxon. It is a proof and an example, and no replacement for etcd:
// docs/etcd.md says what it lacks. This starts three processes, for clients at the ports 2379 to 2381:
//
//	go run -C examples/etcd . --processes 3 --port 2379 --dir /tmp/etcd --variant fall+spring
//
// Read its packages in this order:
//
//	store     the state machine: keys with revisions, transactions, compaction, leases and images
//	server    etcd's calls as calls of a machine.Replica, and the job that expires leases
//	watch     the watches of one process, which follow its store
//	program   flags, the configuration file, and the start of a local cluster
package main

import "paxon/examples/etcd/program"

func main() { program.Main() }
