package ids

import (
	"slices"

	"paxon/process"
)

// Union returns the processes of all lists in ascending order, nil for none.
func Union(lists ...[]process.ID) []process.ID {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(lists...))))
}

// Without returns the processes of a list that are in none of the others, nil for none.
func Without(list []process.ID, others ...[]process.ID) []process.ID {
	out := slices.Concat(others...)
	return Those(list, func(p process.ID) bool { return !slices.Contains(out, p) })
}

// Those returns the processes of a list that meet a condition, nil for none.
func Those(list []process.ID, meets func(p process.ID) bool) (some []process.ID) {
	for _, p := range list {
		if meets(p) {
			some = append(some, p)
		}
	}
	return some
}

// In is the condition of being in a list.
func In(list []process.ID) func(p process.ID) bool {
	return func(p process.ID) bool { return slices.Contains(list, p) }
}
