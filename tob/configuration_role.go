package tob

import (
	"slices"

	"paxon/process"
)

// Role names the role of a process: "member", "learner", "auxiliary", "leaving", or nothing. Becomes is its
// role once the target is reached, if that is another.
func (c Configuration) Role(p process.ID) (role, becomes string) {
	of := func(members []process.ID) string {
		switch {
		case slices.Contains(members, p):
			return "member"
		case slices.Contains(c.Learners, p):
			return "learner"
		case slices.Contains(c.Auxiliaries, p):
			return "auxiliary"
		case slices.Contains(c.Leaving, p) || slices.Contains(c.Members, p):
			return "leaving"
		}
		return ""
	}
	if role, becomes = of(c.Members), of(c.Goal()); role == becomes {
		return role, ""
	}
	return role, becomes
}
