package killboard

import (
	"paxon/conformance"
	"paxon/kv/ordered/orderedtest"
	"paxon/kv/ordered/orderedtest/broken"
)

// stores are the broken versions of the store on a machine.
func stores() []Entry {
	var all []Entry
	for _, p := range broken.Parts() {
		a := conformance.CrashRecovery()
		a.Layers = []string{conformance.Seeds}
		all = append(all, Entry{
			Flaw: p.Flaw, Part: Machine, assumptions: a,
			suite: func(a conformance.Assumptions) error { return orderedtest.Check(p.Change, a) },
		})
	}
	return all
}
