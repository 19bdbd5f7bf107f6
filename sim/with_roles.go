package sim

import (
	"slices"

	"paxon/seasons"
)

// separateRoles is the membership of a variant that lists the processes of each role.
type separateRoles struct {
	plainMembers
	roles *seasons.Roles
}

func (m separateRoles) demand(d *demands) {
	r := m.roles
	if len(r.Proposers) == 1 { // The leader has no rival, and must not fail.
		d.waive(WriteAborted, SplitLeadership, StalledLeading)
	}
	if !slices.ContainsFunc(r.Acceptors, r.Keeps) { // Decisions go to processes without copies.
		d.waive(DecisionReference)
	}
	if r.Processes(3) > 3 {
		d.waive(Blackout)
	}
}
