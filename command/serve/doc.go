// Package serve is the part of the program paxon that runs and operates a cluster, for programs with seasons
// of their own.
//
//	func main() { serve.Main(nearest.Season()) }
//
// The program has the commands node, init, kv, send, tail, disks, memory, status, log-level, members,
// check, certs, backup and restore. They are those of package command, which also has the simulator, the
// benchmarks and the teaching page. Without these, a program is smaller and links fewer modules.
package serve
