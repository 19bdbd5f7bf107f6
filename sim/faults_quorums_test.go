package sim_test

import (
	"slices"

	"paxon/process"
	"paxon/seasons"
)

// votes has the quorums of a variant be more than half of the votes.
func votes(v seasons.Variant, of ...int) seasons.Variant {
	v.Enough = func(_ bool, _, acked []process.ID) bool {
		had, all := 0, 0
		for i, n := range of {
			all += n
			if slices.Contains(acked, process.ID(i+1)) {
				had += n
			}
		}
		return 2*had > all
	}
	return v
}
