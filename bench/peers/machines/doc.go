// Package machines measures package machine beside other systems in the same run.
// docs/benchmarks-machines.md has the method.
//
//	Implements   Plan.Run, which prints a Markdown table for each of Rows
//	Uses         bench, for clusters of three processes; a Store for each Peer; examples/pebbled; Porcupine
//	Requests     Plan.Check, Plan.Run; Systems, for bench.ServeChildOf in the same program
//
// Properties of a row that is printed:
//
//	BM1 Linearizable  the calls of the watched keys, at all processes, are linearizable
//	BM2 Honest tail   an open loop makes each call that is due, and its latency counts from then
//	BM3 Same state    a member that was emptied has the state of the others in the end
//	BM4 Paired        a ratio is the median of ratios within rounds
//
// Assumptions: all processes run on this machine, and so share its monotonic clock.
package machines
