// Package brokencaspaxos is the gallery of CASPaxos: parts that are broken on purpose. The suite
// caspaxostest, the kill board and random runs must find each of them. Each part wraps sound code in a few
// lines. It changes messages, registers, the plan of a change of membership, or the calls of clients.
//
//	Uses   caspaxostest (Factory), conformance.Flaw
package brokencaspaxos
