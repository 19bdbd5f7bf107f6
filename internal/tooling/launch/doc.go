// Package launch has what the launchers of a local cluster share: the configuration file of a process, its
// start and end, the wait for its first answer, and the end of its output.
//
//	Implements   Config, Path, CheckUnused, Start, Process, Await, Tail
//	Used by      cmd/paxon/cluster, "paxon kv", "paxon lab", the benchmarks and the judge of examples/etcd
package launch
