// Package consensustest is the conformance suite of round-based consensus. If you write a
// consensus.Array of your own, give the suite a Factory that makes it, and the assumptions under which
// it must work. The suite reports each property that does not hold.
//
//	Implements   Run for go test, Check for any other program;
//	             RunOver and CheckOver with registers of your own
//	Uses         registertest with its package stage, sim.Monitor, conformance
//
// Properties:
//
//	CV, CA, CT   as in package consensus. CA is also checked of Accepted: if a round has committed,
//	             it must return the decision.
//	R1           a round belongs to one propose for ever. This is checked for rounds of number 0,
//	             which the part itself permits.
//
// Non-triviality, Progress, Abort legality and Hygiene are those of registertest.
//
// The layers are those of registertest. The properties of the registers below are not checked here: run
// registertest for them. They are those of Assumptions.Within, which registertest.Assumptions sets. Without
// it they are the registers of Fig. 12.
//
// If Assumptions.Within relaxes seasons.NoRounds, a propose may commit in any round, and none needs to abort.
// If it relaxes seasons.NoProposes, nothing runs, and the error says so.
//
// Package internal/killboard/brokenconsensus has consensus with one flaw each, which the suite must find.
package consensustest
