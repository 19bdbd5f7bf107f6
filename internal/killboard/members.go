package killboard

import (
	"paxon/explore/setting"
	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

// Members is the part that changes the members of a cluster. It has no suite: runs and searches with edits
// check it.
const Members = "members"

func memberships() []Entry {
	var all []Entry
	for _, c := range flawed.All() {
		if c.Config().Edits > 0 {
			all = append(all, withoutSuite(Members, c, setting.FamilyFallen()))
		}
	}
	return all
}

// withoutSuite is the entry of a composition that only its own runs, search and script check.
func withoutSuite(part string, c flawed.Composition, searches []setting.Fallen) Entry {
	runs := c.Config()
	e := Entry{
		Flaw: c.Flaw, Part: part, runs: &runs, seeds: c.Seeds, search: fallen(searches, c.Name),
	}
	if c.Script != nil {
		e.script = func() *sim.Violation { return c.Script(c.Variant) }
	}
	return e
}
