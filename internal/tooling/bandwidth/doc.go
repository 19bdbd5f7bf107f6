// Package bandwidth limits the bytes a second on connections between processes. It works in real time, and
// in the virtual time of testing/synctest.
//
//	Implements   Network: an uplink and a downlink for each process; Rate
//	Used by      benchmarks, and tests that need full links
//	Requests     Limit, Writer, Conn, Carried, Close
//
// Properties:
//
//	B1 Rate    a byte passes the uplink of its sender and the downlink of its receiver. Neither is ever more
//	           than 50 µs ahead of its rate. A late timer delays bytes, but costs no bandwidth
//	B2 Share   the connections of a link take turns, in pieces of 1,500 bytes or 250 µs of the thinnest link
//	B3 Queue   a write puts its bytes into the queue of the connection, and waits while that is full
//	B4 Order   bytes arrive in order and once, also those that wait when their writer closes
//
// The headers of packets cost nothing, and nothing is lost.
package bandwidth
