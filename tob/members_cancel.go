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
	if unnamed == nil || slices.Equal(next.Goal(), c.Goal()) {
		return false, nil
	}
	counts := func(p process.ID) bool {
		return p == t.self || !slices.Contains(c.Members, p) || t.hears(p) && t.peer(p).next >= c.From
	}
	others := ids.Without(c.Processes(), []process.ID{t.self})
	alone := t.Editing.Alone && t.leader == t.self && !slices.ContainsFunc(others, t.hears) // No beat comes.
	if does = !t.quorate(c, c.Target, counts); !does || !alone && t.reconfiguring.beats < t.blockedLimit() {
		return does, nil
	}
	return true, &EditError{
		Came: fmt.Sprintf("the removal of %v waits for a quorum of %v, and this change could complete it",
			unnamed, c.Target),
		Expected: `that the change names them too, or that "members cancel" calls the removal off first`,
	}
}

// blockedLimit is blockedBeats for the others of the smallest majority.
func (t *TOB) blockedLimit() int { return blockedBeats * (len(t.Configurations.Latest().Members) / 2) }
