// Package gauge measures what the disk of a machine allows, and who takes its processors. Its files are
// filled with zeros first, as those of Paxon's log are, so that an fsync has no metadata to write.
//
//	Implements   Log, Logs, PerSecond, Processors
//	Used by      bench and bench/peers, for the limits of the machine and the conditions of a run
package gauge
