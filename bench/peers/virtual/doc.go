// Package virtual has only tests. They run processes of Paxon, and etcd/raft, on the same links and disks in
// the virtual time of testing/synctest. The processor costs nothing there, so the machine does not matter.
// Each test prints a table. It fails if Paxon misses a target, except one of real processor time. Without the
// tag a test measures one row.
//
//	go test -C bench/peers ./virtual -v -tags hunt -timeout 30m
//
// TestSilentClients measures the cost of 65,000 idle clients: see bench/performance.md.
package virtual
