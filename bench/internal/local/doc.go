// Package local measures decisions between three processes of one machine: on shared memory, and on sockets.
//
//	Implements   Measure, for one of Contenders; System, for the processes that it starts
//	Uses         bench.Drive, node, node/stream, node/memory
//	Used by      bench/tables, for the table memory
//
// One goroutine at the leader makes all calls, each after the last has returned. A measurement has three
// steps, on a new cluster:
//
//  1. Calls with one message each give the latencies.
//  2. Calls with many messages each give the throughput.
//  3. The leader is killed. The next one times its first call, from the moment when it suspects the leader.
//
// Messages are numbered. Each process must deliver all of them in their order, or Measure fails.
package local
