// Package links delays TCP connections between processes on one machine and limits their bandwidth, as a
// network between distant places does. It also breaks them.
//
//	Implements   Links: relays on the loopback interface, each with a delay
//	Used by      bench, bench/tables, bench/etcd and the torture; no package of bench is imported
//	Requests     Add, AddShared, Limit, Carried, Busiest; Isolate, Cut, Delay; Abandon, Close
//
// Properties:
//
//	N1 Order   a connection delivers bytes in the order in which they were sent, each once
//	N2 Delay   each byte is delivered one delay after the relay has read it. On Linux the scheduler alone
//	           adds to that: some 0.1 ms on an idle machine
//	N3 Hold    an isolated process sends and receives nothing; afterwards all bytes are delivered
//	N4 Limit   after Limit, a byte passes its sender's uplink and its receiver's downlink before its delay.
//	           Connections take turns there. A byte that must wait may come a millisecond late
//	N5 Cut     a cut hits one direction; a connection that has lost a byte delivers no later one
//
// A delay may be 0. Without a limit, a relay copies a few hundred MB/s or more. Up to 64 MB
// are in flight in each direction of a connection. BenchmarkRoundTrip and BenchmarkBandwidth measure both.
//
//	l := links.New()
//	defer l.Close()
//	address, err := l.Add(0, 1, "127.0.0.1:7001", 40*time.Millisecond) // Process 0 dials this address.
package links
