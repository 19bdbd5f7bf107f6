package sim

import (
	"cmp"
	"slices"
	"sync"

	"paxon/process"
	"paxon/seasons"
)

// Assume tells the properties the relaxations of a variant, and its quorums among all processes. RWC orders
// two reads only if all read quorums meet, and two writes likewise. A variant with Liars has other
// properties: see Distrust. Assume panics on a relaxation that Variant.Check refuses.
func (p *Properties) Assume(v seasons.Variant, all []process.ID) { p.assume(planFor(v), all) }

func (p *Properties) assume(of *plan, all []process.ID) {
	if of.unknown != nil {
		panic("sim: " + of.unknown.Error())
	}
	p.relaxed, p.conflicts, p.declared.Value = of.relaxed, of.parts.Conflict, of.judged
	if of.trust.assume(p, len(all)); of.quorums == nil {
		return
	}
	var known sync.Map // The workers of a search share it.
	p.apart = func(set uint64) (reads, writes bool) {
		found, _ := known.Load(set)
		both, is := found.([2]bool)
		if !is {
			members := processesOf(cmp.Or(set, bitsOf(of.roles.AcceptorsOf(all))))
			for i, reading := range []bool{true, false} {
				enough := func(some []process.ID) bool { return of.quorums(reading, members, some) }
				both[i] = apart(enough, nil, nil, members)
			}
			known.Store(set, both)
		}
		return both[0], both[1]
	}
}

// Assume is Properties.Assume. Build calls it.
func (m *Monitor) Assume(v seasons.Variant) { m.assume(planFor(v)) }

func (m *Monitor) assume(of *plan) {
	m.seen.assume(of, m.world.all[:len(m.world.all)-m.edits.spareCount()])
}

// apart reports whether the rest can be dealt to two sets so that both are enough.
func apart(enough func(set []process.ID) bool, one, other, rest []process.ID) bool {
	if !enough(slices.Concat(one, rest)) || !enough(slices.Concat(other, rest)) {
		return false
	}
	return len(rest) == 0 || apart(enough, append(one, rest[0]), other, rest[1:]) ||
		apart(enough, one, append(other, rest[0]), rest[1:])
}
