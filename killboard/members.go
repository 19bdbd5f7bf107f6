package killboard

import (
	"paxon/explore/setting"
	"paxon/sim"
	"paxon/sim/flawed"
)

// Members is the part that changes the members of a cluster. It has no suite: runs and searches with edits
// check it.
const Members = "members"

func memberships() []Entry {
	var all []Entry
	for _, c := range flawed.All() {
		if runs := c.Config(); runs.Edits > 0 {
			e := Entry{
				Flaw: c.Flaw, Part: Members, runs: &runs, seeds: c.Seeds,
				search: fallen(setting.FamilyFallen(), c.Name),
			}
			if c.Script != nil {
				e.script = func() *sim.Violation { return c.Script(c.Variant) }
			}
			all = append(all, e)
		}
	}
	return all
}
