// Package launch has what the launchers of a local cluster share: the configuration file of a process, the
// wait for its first answer, and the end of its output.
//
//	Implements   Config, Path, CheckUnused, Await, Tail
//	Used by      cmd/paxon/cluster, "paxon kv" and bench
package launch
