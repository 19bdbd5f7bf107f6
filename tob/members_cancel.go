package tob

import (
	"fmt"
	"slices"

	"paxon/internal/ids"
	"paxon/process"
)

// blockedBeats is for how many heartbeats of each process a removal may lack its quorum before other edits
// are rejected. A quorum that is up shows itself within two. Cheap needs more to demote a dead member.
const blockedBeats = 40

// unblocks reports whether an edit that leads to next may complete a removal that lacks its quorum, and that
// the edit does not name. Such an edit waits a little, and then gets the error.
func (t *TOB) unblocks(e Edit, next Configuration) (does bool, err error) {
	c := t.Configurations.Latest()
	unnamed := e.Overlooks(c)
	keepsGoal := slices.Equal(next.Goal(), c.Goal())
	if unnamed == nil || keepsGoal {
		return false, nil
	}
	if t.targetHasQuorum(c) {
		return false, nil // The removal does not depend on this edit.
	}
	if t.quorumMayShow(c) {
		return true, nil
	}
	return true, &EditError{
		Came: fmt.Sprintf("the removal of %v waits for a quorum of %v, and this change could complete it",
			unnamed, c.Target),
		Expected: `that the change names them too, or that "members cancel" calls the removal off first`,
	}
}

// targetHasQuorum reports whether enough processes of the target of c are up. A present member counts if it
// is heard, and has delivered all instances before c. A process that the target adds always counts.
func (t *TOB) targetHasQuorum(c Configuration) bool {
	counts := func(p process.ID) bool {
		added := !slices.Contains(c.Members, p)
		if p == t.self || added {
			return true
		}
		return t.hears(p) && t.peer(p).next >= c.From
	}
	return t.quorate(c, c.Target, counts)
}

// quorumMayShow reports whether further heartbeats may still show a quorum of the target of c. Heartbeats
// also measure this wait. It would never end at a leader that hears no process, so that one does not wait.
func (t *TOB) quorumMayShow(c Configuration) bool {
	others := ids.Without(c.Processes(), []process.ID{t.self})
	leadsAlone := t.Editing.Alone && t.leader == t.self && !slices.ContainsFunc(others, t.hears)
	if leadsAlone {
		return false
	}
	return t.reconfiguring.beats < t.blockedLimit()
}

// blockedLimit is blockedBeats for the others of the smallest majority.
func (t *TOB) blockedLimit() int { return blockedBeats * (len(t.Configurations.Latest().Members) / 2) }
