package spare

import (
	"slices"

	"paxon/process"
	"paxon/seasons"
)

// order ranks the other processes as acceptors, the best first.
type order struct {
	usual, current []process.ID
	avoided        process.Derived[[]process.ID] // Those that were demoted since the order was restored.
}

func newOrder(self process.ID, all []process.ID, roles *seasons.Roles) order {
	others := without(all, self)
	keepers := among(others, roles.KeepersOf(all))
	usual := slices.Concat(keepers, without(others, keepers...))
	return order{usual: usual, current: usual}
}

// pick returns members that are enough. It leaves out every other process that it can, the worst first.
func (o *order) pick(members []process.ID, enough func(some []process.ID) bool) []process.ID {
	for _, p := range slices.Backward(o.current) {
		if fewer := without(members, p); enough(fewer) {
			members = fewer
		}
	}
	return members
}

// demote moves processes to the end.
func (o *order) demote(failed []process.ID) {
	o.current = append(without(o.current, failed...), among(o.current, failed)...)
	o.avoided.Value = append(without(o.avoided.Value, failed...), failed...)
}

func (o *order) restore() { o.current, o.avoided.Value = o.usual, nil }

// without is the processes of a that are not in b.
func without(a []process.ID, b ...process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(a), func(p process.ID) bool { return slices.Contains(b, p) })
}

// among is the processes of a that are in b.
func among(a, b []process.ID) []process.ID { return without(a, without(a, b...)...) }
