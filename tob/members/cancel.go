package members

import (
	"slices"

	"paxon/internal/ids"
	"paxon/process"
)

// A change of members waits as a Target, perhaps for ever. Later edits apply to that target, so they could
// complete a removal that they do not name. Here p4 never comes, and p3 is dead:
//
//	replace 2 4, then remove 4    The removal of p2 was a part of the replacement. Both are called off.
//	remove 2, then remove 3       The second edit is rejected. It would leave p1 alone.
//	remove 2, then cancel         The members are p1, p2 and p3 as before.

// Joiners are the learners that the target makes members.
func (c Configuration) Joiners() []process.ID { return ids.Without(c.Target, c.Members) }

// leavers are the members that the target drops.
func (c Configuration) leavers() []process.ID { return ids.Without(c.Members, c.Goal()) }

// unnamed returns the members whose removal waits in a configuration, and which the edit does not name.
func (e Edit) unnamed(c Configuration) []process.ID { return ids.Without(c.leavers(), e.Named()) }

// callsOff reports whether the edit ends the change of members that waits in a configuration. Cancel does. So
// does an edit that gives up a newcomer of a replacement, unless it adds another one in its place.
func (e Edit) callsOff(c Configuration) bool {
	givenUp := ids.Those(c.Joiners(), ids.In(ids.Union(e.Remove, e.Learn)))
	return e.Cancel || e.unnamed(c) != nil && len(givenUp) > len(ids.Without(e.Add, c.Goal()))
}

// calledOff returns a configuration without the change of members that waits. Its joiners stay learners. With
// auxiliaries they stay in the target, because they may be demoted members.
func (c Configuration) calledOff() Configuration {
	c.Learners = ids.Without(c.Learners, c.Members)
	c.Target = ids.Union(c.Members, c.Joiners())
	if len(c.Auxiliaries) == 0 || slices.Equal(c.Target, c.Members) {
		c.Target = nil
	}
	return c
}

// Strangers are the joiners that the change has brought in. A leader stamps the directory of a joiner only if
// that had a role before, such as that of a learner or a member. Under a host without addresses, all
// joiners are strangers.
func (c Configuration) Strangers() []process.ID {
	return ids.Those(c.Joiners(), func(p process.ID) bool {
		h := c.Home(p)
		return h.Directory == "" && !h.Default
	})
}

// Overlooks returns the members whose removal waits in a configuration, if the edit neither names them nor
// calls their removal off. The edit could complete that removal by accident.
func (e Edit) Overlooks(c Configuration) []process.ID {
	if e.callsOff(c) {
		return nil
	}
	return e.unnamed(c)
}
