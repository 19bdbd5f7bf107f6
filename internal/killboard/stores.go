package killboard

import (
	"paxon/conformance"
	"paxon/internal/killboard/brokenordered"
	"paxon/kv/ordered/orderedtest"
)

// stores are the broken versions of the store on a machine.
func stores() []Entry {
	var all []Entry
	for _, p := range brokenordered.Parts() {
		a := conformance.CrashRecovery()
		a.Layers = []string{conformance.Seeds}
		all = append(all, Entry{
			Flaw: p.Flaw, Part: Machine, assumptions: a,
			suite: func(a conformance.Assumptions) error { return orderedtest.Check(p.Change, a) },
		})
	}
	return all
}
