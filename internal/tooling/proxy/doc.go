// Package proxy forwards TCP connections between programs on one machine. It owns the listeners, the
// connections and their goroutines. Its user decides what happens to the bytes.
//
//	Implements   Proxy, with a Route for each listener; Relay, whose target can change
//	Used by      internal/tooling/links for delays and faults, and tests that restart processes
//
// Properties:
//
//	X1 Together   the end of one side of a connection ends the other side
//	X2 Port       a port stays taken until Close, so an outdated address leads to no other program
//	X3 Close      Close ends all connections, and returns once all goroutines have ended
package proxy
