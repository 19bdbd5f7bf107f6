package killboard

import (
	"paxon/conformance"
	"paxon/internal/killboard/brokentable"
	"paxon/internal/tooling/tabletest"
)

// Table is the log on a table of counters.
const Table = "table"

func tables() []Entry {
	var all []Entry
	for _, p := range brokentable.Parts() {
		all = append(all, Entry{
			Flaw: p.Flaw, Part: Table,
			assumptions: conformance.Assumptions{Layers: []string{conformance.Seeds, conformance.Exhaustive}},
			suite:       func(a conformance.Assumptions) error { return tabletest.Check(p.Change, a) },
		})
	}
	return all
}
