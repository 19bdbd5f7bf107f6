// Package gauge measures what the disk of a machine allows, and who takes its processors. The package fills
// its files with zeros first, as Paxon's log does, so that an fsync has no metadata to write.
//
//	Implements   Log, Logs, PerSecond, Processors
//	Used by      bench and bench/peers, for the limits of the machine and the conditions of a run
package gauge
