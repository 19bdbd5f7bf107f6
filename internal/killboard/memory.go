package killboard

import (
	"paxon/explore"
	"paxon/internal/killboard/flawed"
)

// searchedInMemory is the search of a composition on one-sided memory: three proposers, and one region. It is
// nil for flaws in the bytes of a region, because a search has whole blocks.
func searchedInMemory(c flawed.Composition) *explore.Config {
	if c.Name == "grant-torn-block" || c.Name == "grant-segment-anew" {
		return nil
	}
	m := explore.Consensus(c.Variant, explore.Bounds{Processes: 3, Rounds: []int{1, 1, 1}, Instances: 1})
	m.Disks = 1
	return &explore.Config{Model: m, Reductions: explore.AllReductions(), Workers: 1, States: mostStates}
}
