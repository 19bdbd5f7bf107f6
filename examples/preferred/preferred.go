package preferred

import (
	"fmt"
	"slices"

	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

// Season makes the first process of the order lead, among the fit ones that have restarted least often.
// The order has every process once.
func Season(order ...process.ID) seasons.Season {
	return seasons.Season{
		Name:    "preferred",
		Assumes: "that all processes have the same order",
		Check: func(processes int) error {
			sorted := slices.Sorted(slices.Values(order))
			for i, p := range sorted {
				if p != process.ID(i+1) {
					sorted = nil
				}
			}
			if len(sorted) != processes {
				return fmt.Errorf("the order %v: expected each process of %d once", order, processes)
			}
			return nil
		},
		Apply: func(v seasons.Variant) seasons.Variant { return apply(v, order) },
	}
}

func apply(v seasons.Variant, order []process.ID) seasons.Variant {
	detector := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		hooks.Cost = func(p process.ID) uint64 {
			return uint64(slices.Index(order, p)) //nolint:gosec // A process outside of the order costs most.
		}
		return detector(h, net, c, hooks)
	}
	return v
}
