package tob

import (
	"fmt"
	"slices"

	"paxon/process"
)

// A change of members waits as a Target, perhaps for ever. Later edits apply to that target, so they could
// complete a removal that they do not name. Here p4 never comes, and p3 is dead:
//
//	replace 2 4, then remove 4    The removal of p2 was a part of the replacement. Both are called off.
//	remove 2, then remove 3       The second edit is rejected. It would leave p1 alone.
//	remove 2, then cancel         The members are p1, p2 and p3 as before.

// joiners are the learners that the target makes members.
func (c Configuration) joiners() []process.ID { return without(c.Target, c.Members) }

// leavers are the members that the target drops.
func (c Configuration) leavers() []process.ID { return without(c.Members, c.Goal()) }

// unnamed returns the members whose removal waits in a configuration, and which the edit does not name.
func (e Edit) unnamed(c Configuration) []process.ID { return without(c.leavers(), e.named()) }

// callsOff reports whether the edit ends the change of members that waits in a configuration. Cancel does. So
// does an edit that gives up a newcomer of a replacement, unless it adds another one in its place.
func (e Edit) callsOff(c Configuration) bool {
	givenUp := those(c.joiners(), in(union(e.Remove, e.Learn)))
	return e.Cancel || e.unnamed(c) != nil && len(givenUp) > len(without(e.Add, c.Goal()))
}

// calledOff returns a configuration without the change of members that waits. Its joiners stay learners. With
// auxiliaries they stay in the target, because they may be demoted members.
func (c Configuration) calledOff() Configuration {
	c.Learners = without(c.Learners, c.Members)
	c.Target = union(c.Members, c.joiners())
	if len(c.Auxiliaries) == 0 || slices.Equal(c.Target, c.Members) {
		c.Target = nil
	}
	return c
}

// strangers are the joiners that the change has brought in. A leader stamps the directory of a joiner only if
// that had a role before, such as that of a learner.
func (c Configuration) strangers() []process.ID {
	return those(c.joiners(), func(p process.ID) bool {
		h := c.Home(p)
		return h.Directory == "" && !h.Default
	})
}

// blockedBeats is for how many heartbeats of each process a removal may lack its quorum before other edits
// are rejected. A quorum that is up shows itself within two. Cheap needs more to demote a dead member.
const blockedBeats = 40

// unblocks reports whether an edit that leads to next may complete a removal that lacks its quorum, and that
// the edit does not name. Such an edit waits a little, and then gets the error.
func (t *TOB) unblocks(e Edit, next Configuration) (does bool, err error) {
	c := t.Configurations.Latest()
	unnamed := e.unnamed(c)
	if unnamed == nil || e.callsOff(c) || slices.Equal(next.Goal(), c.Goal()) {
		return false, nil
	}
	counts := func(p process.ID) bool {
		return p == t.self || !slices.Contains(c.Members, p) || t.hears(p) && t.peer(p).next >= c.From
	}
	others := without(c.Processes(), []process.ID{t.self})
	alone := t.Editing.Alone && t.leader == t.self && !slices.ContainsFunc(others, t.hears) // No beat comes.
	if does = !t.quorate(c, c.Target, counts); !does || !alone && t.amending.beats < t.blockedLimit() {
		return does, nil
	}
	return true, &EditError{
		fmt.Sprintf("the removal of %v waits for a quorum of %v, and this edit could complete it",
			unnamed, c.Target),
		`that the edit names them too, or that "members cancel" calls the removal off first`,
	}
}

// blockedLimit is blockedBeats for the others of the smallest majority.
func (t *TOB) blockedLimit() int { return blockedBeats * (len(t.Configurations.Latest().Members) / 2) }
