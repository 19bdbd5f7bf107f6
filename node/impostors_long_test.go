//go:build long

package node_test

import (
	"testing"
	"testing/synctest"
)

// These variants differ in when they run phase 1, and in how they count a quorum.
func TestAnEmptiedVoterOfOtherVariantsCountsForNoQuorum(t *testing.T) {
	for _, variant := range []string{"paxos", "multi", "fall+spring+two-votes"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { emptyAVoter(t, variant, missedPromotion) })
		})
	}
}
