package tob

import (
	"slices"

	"paxon/process"
)

// Auxiliaries stand in for a failed member only until the leader has demoted it. Here p3 fails and returns:
//
//	epoch 0   members=[p1 p3] auxiliaries=[p2]                                p1 and p2 decide epoch 1
//	epoch 1   members=[p1] learners=[p3] auxiliaries=[p2] target=[p1 p3]      p1 decides alone
//	epoch 2   members=[p1 p3] auxiliaries=[p2]                                once p3 keeps up
//
// The target remembers that p3 is no learner by choice. If two members demote each other, both configurations
// have the same epoch, and only the first one counts.

// serving returns other members for a configuration with auxiliaries, nil if no change is due. Failed members
// go first. A learner of the target that keeps up returns without waiting for the others.
func (t *TOB) serving(c Configuration) []process.ID {
	if len(c.Auxiliaries) == 0 || t.Editing.Failed == nil {
		return nil
	}
	var members []process.ID
	if failed := those(c.Members, t.Editing.Failed); failed != nil {
		members = without(c.Members, failed)
	} else if c.Target != nil && !t.ready(c) {
		members = union(c.Members, without(c.Target, t.lagging(c)))
	}
	if members == nil || slices.Equal(members, c.Members) || !t.quorate(c, members, t.hears) {
		return nil
	}
	return members
}
