//go:build long

package explore_test

import (
	"math"
	"testing"

	"paxon/explore"
	"paxon/internal/harness/sweep"
)

func TestPinned(t *testing.T) {
	mostStates := sweep.Size[uint64](1_700_000, math.MaxUint64)
	pinnedConsensus(t, fewStates+1, mostStates)
}

// Two histories that are taken for one have the same future.
func TestTwins(t *testing.T) {
	b := small()
	b.Recoveries = 0
	for _, name := range []string{"crash-stop", "paxos", "winter", "fall"} {
		search(t, explore.Config{
			Model: explore.Consensus(variant(t, name), b), Reductions: explore.AllReductions(),
			Twins: true,
		})
	}
	for _, name := range []string{"paxos"} {
		search(t, explore.Config{
			Model: explore.Broadcast(variant(t, name), one(1)), Reductions: explore.AllReductions(),
			Twins: true, Depth: 12,
		})
	}
}
