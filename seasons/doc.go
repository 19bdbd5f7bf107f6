// Package seasons composes total order broadcast from its parts. A Variant is a value with one constructor
// for each part. A season of the paper (§6) is a function that replaces some of them.
//
//	Implements   Variant, Process; Paxos and CrashStop, the compositions without a season
//	Uses         every protocol package
//	Used by      the hosts: sim and node
//
// A host builds a Process from a Variant and starts it. In each iteration of its event loop it hands over
// all packets that have arrived, and then calls Turn.
//
// Compose refuses seasons whose claims overlap (Claim), and nests the wrappers of the others by Season.Layer.
// docs/compose.md shows how to write a season.
//
// The seasons of the paper are packages of their own, each with a page on what it changes and why this is
// safe:
//
//	winter   no stable storage
//	spring   processes that crash and restart for ever
//	summer   shared disks; one living process is enough
//	fall     one round trip for a decision while a leader stays
package seasons
