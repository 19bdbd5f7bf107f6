// Package leadertest is the conformance suite of weak leader election. It reports each property of
// package leader that an election does not hold.
//
//	Implements   Run for go test, Check for any other program; RunVariant and CheckVariant for an
//	             election with messages of its own
//	Uses         omegatest, because WL1 says of Leader what OM1 says of Ω; conformance.Assumptions
//
// Properties:
//
//	WL1                      there is an eventual perpetual leader, as in package leader
//	Non-triviality           in some run, a process is led by another one
//	Hygiene: silent          the constructor sends nothing
//	Hygiene: no panic        no order of heartbeats, time-outs and crashes makes the election panic
//	Hygiene: deterministic   the same seed gives the same trace, byte for byte
//
// # Layers
//
// The layers script, exhaustive and seeds are those of omegatest. The election runs over the Ω of Fig.
// 28 there.
//
// The layer outputs has an Ω that the suite makes up. At first it may trust any process. From some time
// on, it does only what Ω may do for ever: all correct processes trust the same one. If the assumptions
// have unstable processes, a minority is unstable, and its outputs change without end (§6.2: Spring).
// With Assumptions.Enough, any processes may be unstable that the others can do without, and the
// election gets the quorum rule as seasons.Host.Enough.
package leadertest
