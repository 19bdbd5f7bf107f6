// Weight measures what a small store costs on hashicorp/raft and on Paxon: idle CPU, disk, the size of the
// program, and its modules. It builds both stores, and runs three processes of each at the same time. In
// bench/peers:
//
//	CGO_ENABLED=0 go run ./weight
//
// docs/from-raft.md#what-it-weighs has the table.
package main
