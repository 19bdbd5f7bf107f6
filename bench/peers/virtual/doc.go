// Package virtual has only tests. They run processes of Paxon, and etcd/raft, on the same links and disks in
// the virtual time of testing/synctest. The processor costs nothing there, so the machine does not matter.
// Each test prints a table. It fails if Paxon misses a target, except one of real processor time. Without the
// tag a test measures one row.
//
//	go test -C bench/peers ./virtual -v -tags hunt -timeout 30m
//
// TestSilentClients measures the cost of 65,000 idle clients. At commit d7a50eec, a message then took 1.26
// times the processor time (1.16 to 1.31 in five pairs), for garbage collection and lookups in the table of
// clients. The first million messages took up to 1.5 times as much. Many clients make checkpoints rarer, so
// the log first grows.
package virtual
