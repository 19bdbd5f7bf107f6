// Package conformance is what the conformance suites of the parts share. It says what a part assumes, and
// how a suite reports a property that does not hold.
//
//	Used by   registertest, consensustest, leadertest, omegatest, retransmittest, tobtest
//
// Each suite has two functions that do the same: Run(t, factory, assumptions) for go test, and
// Check(factory, assumptions), which returns an error. A suite builds the part with the factory, again after
// every crash. It makes the part work under the faults that the assumptions allow, and checks each property
// by name. Every failure comes with the seed or the schedule that shows it again. Some properties are
// stronger than their namesakes in the textbook, so a proven algorithm can fail. Failure.Beyond then says so.
//
// Assumptions say which faults there may be; Simulate translates them for package sim. A Failure is one
// property that does not hold, and a Report collects failures. A Flaw describes a part that is broken on
// purpose, so that a suite can be seen to find it.
package conformance
