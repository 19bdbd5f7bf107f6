// Package order checks, while a process runs, that it has delivered the same order as its peers.
//
// A bug or a broken assumption could make the orders differ, and nobody would notice. So each process keeps
// a running hash of its history, and sends it behind its heartbeats. A difference is logged, and a process
// that differs from a majority stops. Package digest has the arithmetic, and this one the clock and the I/O.
package order
