// Package ballots is the common part of proposers that run phase 1 once for all instances. It keeps the
// proposes that have not returned, and picks the round of the next one. A season adds the Rule that says when
// a propose reads, writes or waits.
//
//	Implements   consensus.Array, by Proposer
//	Uses         consensus.Array, register.Array, register.Suffix
//	Used by      seasons/multi and seasons/vertical
package ballots
