package killboard

import (
	"paxon/explore/setting"
	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

// Byzantine is the variants for processes that lie. They have no suite: runs and searches with a liar check
// them.
const Byzantine = "byzantine"

func byzantine() []Entry {
	var all []Entry
	searches := setting.LiarsFallen()
	for _, c := range flawed.All() {
		if c.Variant.Liars == nil {
			continue
		}
		e := withoutSuite(Byzantine, c, searches)
		for _, f := range searches {
			if schedule, kept := f.Kept(); kept && f.Variant == c.Variant.Name {
				e.script = func() *sim.Violation {
					violation, _ := schedule.Replay(nil) // An impossible schedule kills nothing.
					return violation
				}
			}
		}
		all = append(all, e)
	}
	return all
}
