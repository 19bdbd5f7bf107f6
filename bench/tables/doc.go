// Package tables measures again what the paper on CASPaxos has in its tables. It also compares stores
// that clients of Redis can use.
//
//	Implements   Table, Run; Check: the claims of the paper, on what is simulated
//	Uses         caspaxos and compositions on the model, in virtual time; the real host behind
//	             Links; redis-benchmark; a program that runs etcd (bench/etcd)
//	Requests     Run(ctx, config)
//	Indications  a Result for each table, as soon as it is complete
//
// Tables:
//
//	wan        §3.2: read-modify-write loops in three regions, or in places of one's own, by the place of
//	           the leader
//	isolation  §3.3: how long clients wait while a process other than their own is isolated
//	kv         throughput and latencies of stores under redis-benchmark, or under workloads of YCSB
//	regions    from broadcast to delivery for every variant, simulated and computed by package regions
//	engines    throughput of the store's engine ordered, beside that of the registers
//	byzantine  throughput and latency of the Byzantine variants beside fall+spring, and the time from a
//	           leader's lie to the next delivery
//	memory     decisions between the processes of one machine, on shared memory and on sockets
//	api        throughput and latency through the HTTP API, beside those of the engine
//
// Properties:
//
//	B1 Same work    a loop reads a value, adds one, and writes it if the value is still the same; every
//	                client has a key of its own; the same process is isolated in the same way for all
//	B2 Determinism  simulated results depend on the program alone
//	B3 Beside       the paper's values stand beside the measured ones, and are marked as such
//	B4 Current      in a workload, no read returns a value that was overwritten before, or never written
//
// Assumptions: the clock and the scheduler of the real host are exact to a fraction of a millisecond.
// Round trips can be scaled (Config.Scale), because a result is a sum of them.
package tables
