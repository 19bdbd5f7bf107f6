// Package pebbled is an example of a Durable machine: a key-value store on Pebble. Its state may be larger
// than memory, and a restart reads no image. Read examples/bank first: it explains the rules, uses all
// checkers, and compiles with any Go.
//
//	Implements   machine.Durable
//	Uses         Pebble, without its write-ahead log: the history of the replica takes that place
//	Requests     the commands Put and Append; Store.Get within Read or View
//
// Three rules make a machine Durable:
//
//   - ApplyAll stores the effects and the mark in one atomic write.
//   - Open returns the last mark that has survived. The replica applies all later commands again.
//   - Sync makes all earlier writes durable. The replica may then drop their history.
//
// Assumptions: the directory of the store lies outside that of the node.
//
// Pebble's database does not compile with Go 1.28 or later, so this package is empty there. A program that
// uses it needs an earlier toolchain, as by GOTOOLCHAIN=go1.27.5.
package pebbled
