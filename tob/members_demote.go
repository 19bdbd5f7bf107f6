package tob

import (
	"fmt"
	"slices"

	"paxon/internal/ids"
	"paxon/process"
)

// Auxiliaries stand in for a failed member only until the leader has demoted it. Here p3 fails and returns:
//
//	epoch 0   members=[p1 p3] auxiliaries=[p2]                                p1 and p2 decide epoch 1
//	epoch 1   members=[p1] learners=[p3] auxiliaries=[p2] target=[p1 p3]      p1 decides alone
//	epoch 2   members=[p1 p3] auxiliaries=[p2]                                once p3 keeps up
//
// The target remembers that p3 did not choose to be a non-voter. If two members demote each other, both
// configurations have the same number, and only the first one counts.

// serving returns other members for a configuration with auxiliaries, nil if no change is due. Failed members
// go first. A non-voter of the target that keeps up returns without waiting for the others.
func (t *TOB) serving(c Configuration) []process.ID {
	if len(c.Auxiliaries) == 0 || t.Editing.Failed == nil {
		return nil
	}
	var members []process.ID
	if failed := ids.Those(demotable(c), t.Editing.Failed); failed != nil {
		members = ids.Without(c.Members, failed)
	} else if c.Target != nil && !t.ready(c) {
		members = ids.Union(c.Members, ids.Without(c.Target, t.lagging(c)))
	}
	if members == nil || slices.Equal(members, c.Members) || !t.quorate(c, members, t.hears) {
		return nil
	}
	return members
}

// demotable are the members that may be demoted. A member outside the target would leave for good. So it
// stays while the target awaits a stranger, which may be its successor, and which a cancel would remove. The
// auxiliaries stand in meanwhile. A demoted member is no stranger, and keeps nobody.
func demotable(c Configuration) []process.ID {
	if c.Strangers() == nil {
		return c.Members
	}
	return ids.Those(c.Members, ids.In(c.Target))
}

// mayAssist reports whether the leader may propose the auxiliaries of a configuration. They change without a
// step, so the new acceptors must have a quorum at once. An auxiliary goes only while all members are up: it
// may be needed to demote one. Ω hears a dead member for one more time-out. So a member counts only if it has
// delivered the probe, which the leader began after the request.
func (t *TOB) mayAssist(next Configuration) bool {
	if t.keepsAcceptors(next) {
		return true
	}
	probe := t.reconfiguring.probe
	up := func(p process.ID) bool { return p == t.self || probe != 0 && t.peer(p).next > probe && t.hears(p) }
	drops := ids.Without(t.Configurations.Latest().Auxiliaries, next.Auxiliaries) != nil
	all := slices.Equal(ids.Those(next.Members, up), next.Members)
	return t.quorate(next, next.Members, up) && (all || !drops)
}

// keepsAcceptors reports whether the same auxiliaries hold copies in a configuration as in the latest one.
func (t *TOB) keepsAcceptors(next Configuration) bool {
	latest := t.Configurations.Latest()
	assisting := func(c Configuration) []process.ID { return ids.Without(c.Acceptors(), c.Members) }
	return slices.Equal(assisting(next), assisting(latest))
}

// nameAuxiliaries writes the directory of each new auxiliary into the homes of a configuration, and reports
// whether all are known. An auxiliary votes at once, so no later configuration could name its directory in
// time. A process that has never met it would then count its votes from an emptied directory.
func (t *TOB) nameAuxiliaries(next Configuration) (named bool) {
	if t.Editing.Find == nil {
		return true
	}
	added := ids.Without(next.Auxiliaries, t.Configurations.Latest().Auxiliaries)
	named = true
	for i, h := range next.Homes {
		if slices.Contains(added, h.Process) {
			next.Homes[i].Directory = t.Editing.Find(h.Process, h.Address)
			named = named && next.Homes[i].Directory != ""
		}
	}
	return named
}

// assists reports whether a process has the number of an auxiliary.
func (t *TOB) assists(p process.ID) bool { return t.auxiliary != nil && t.auxiliary(p) }

// assigned returns the edit with the auxiliaries of Add in Assist.
func assigned(e Edit, assists func(p process.ID) bool) Edit {
	if assist := ids.Those(e.Add, assists); assist != nil {
		e.Add, e.Assist = ids.Without(e.Add, assist), ids.Union(e.Assist, assist)
	}
	return e
}

// fitsAuxiliaries rejects an edit that does not go with the auxiliaries.
func (t *TOB) fitsAuxiliaries(e Edit, next Configuration) error {
	l, assists := t.Limits, t.assists
	others, nonVoters := ids.Without(e.Assist, ids.Those(e.Assist, assists)), ids.Those(e.Learn, assists)
	switch {
	case others != nil:
		return &EditError{
			Came:     fmt.Sprintf("%v are to be auxiliaries", others),
			Expected: "the season cheap, and even numbers",
		}
	case nonVoters != nil:
		return &EditError{
			Came:     fmt.Sprintf("%v are to be learners, and have the numbers of auxiliaries", nonVoters),
			Expected: "odd numbers",
		}
	case e.Assist != nil && len(next.Auxiliaries) >= len(next.Goal()):
		return &EditError{
			Came: fmt.Sprintf("the auxiliaries %v for the members %v", next.Auxiliaries, next.Goal()),
			Expected: "fewer auxiliaries than members: a main process has an odd number, " +
				"and an auxiliary an even one",
		}
	case t.auxiliary != nil && l.checkpointInterval(next.Limits.Clients) > l.checkpointInterval(l.Clients):
		return &EditError{
			Came: fmt.Sprintf("%d clients, which make checkpoints too rare for auxiliaries",
				next.Limits.Clients),
			Expected: fmt.Sprintf("at most %d", clientsPerInstance*l.checkpointInterval(l.Clients)),
		}
	}
	return nil
}
