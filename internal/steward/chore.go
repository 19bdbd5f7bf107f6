package steward

import (
	"fmt"
	"slices"

	"paxon/internal/ids"
	"paxon/process"
	"paxon/tob"
)

// limits are Config.Patience and Config.ReplaceAfter, in ticks.
type limits struct{ patience, lost int }

// look is Part.Look.
type look = func(p process.ID) Condition

// fit reports whether a promotion of the process would be completed.
func (c Condition) fit() bool { return c.Ready && !c.Slow }

// stalePatiences is how long a promotion may wait for a learner that works, and has fallen behind.
const stalePatiences = 4

// waits reports whether a learner is to vote, now or when a member fails.
func waits(c tob.Configuration, p process.ID) bool {
	return !slices.Contains(c.Members, p) &&
		(c.Home(p).Label.Wish != tob.NoWish || slices.Contains(c.Target, p) || c.Succeeds(p) != 0)
}

// tended reports whether a configuration may need an edit of the leader's steward, or reports for a step.
func tended(c tob.Configuration) bool {
	return slices.ContainsFunc(c.Learners, func(p process.ID) bool {
		h := c.Home(p)
		return waits(c, p) || h.Label.Claim != "" && h.Directory == ""
	}) || c.Labelled() && slices.ContainsFunc(c.Members, func(p process.ID) bool { return twin(c, p) != 0 })
}

// twin returns another voter with the name of a voter, or 0. An operator's edit can make a successor vote
// beside its predecessor, and so does a leader of an earlier build.
func twin(c tob.Configuration, p process.ID) process.ID {
	for _, q := range c.Named(c.Home(p).Label.Name) {
		if q != p && slices.Contains(c.Members, q) {
			return q
		}
	}
	return 0
}

// chore returns the leader's edit that is due, and says what it does. The text is empty if none is due.
func (l limits) chore(c tob.Configuration, of look) (e tob.Edit, what string) {
	// With auxiliaries, the target also has the members that are demoted, for as long as they are down.
	if c.Target != nil && len(c.Auxiliaries) == 0 {
		return l.unblock(c, of)
	}
	if e, what = l.promote(c, of); what != "" {
		return e, what
	}
	for _, p := range c.Goal() {
		if q := twin(c, p); q != 0 && of(p).Silence >= l.patience && of(q).Heard {
			return tob.Edit{Remove: []process.ID{p}}, fmt.Sprintf("remove %v, whose name %v has taken", p, q)
		}
	}
	absent := ids.Those(ids.Without(c.Learners, c.Goal()), func(p process.ID) bool {
		unstarted := c.Home(p).Label.Claim != "" && !of(p).Met
		return of(p).Silence >= l.lost && (unstarted || c.Waits(p, tob.WishMember))
	})
	if absent != nil {
		return tob.Edit{Remove: absent}, fmt.Sprintf("remove %v, which has not completed its join", absent)
	}
	return e, ""
}

// promote returns an edit that gives a vote to a successor, to newcomers or to a spare.
func (l limits) promote(c tob.Configuration, of look) (e tob.Edit, what string) {
	if e, what = l.succeed(c, of, ids.Union(c.Goal(), c.Auxiliaries)); what != "" {
		return e, what
	}
	if newcomers := ready(c, of, tob.WishMember); newcomers != nil {
		return keeping(c, tob.Edit{Add: newcomers}), fmt.Sprintf("make %v a member", newcomers)
	}
	failed := ids.Those(c.Goal(), func(p process.ID) bool { return of(p).Silence >= l.lost })
	failed = ids.Those(failed, func(p process.ID) bool { return twin(c, p) == 0 || !of(twin(c, p)).Heard })
	if spares := ready(c, of, tob.WishSpare); spares != nil && failed != nil {
		return swap(c, failed[0], spares[0]),
			fmt.Sprintf("replace %v, which is down, by the spare %v", failed[0], spares[0])
	}
	return e, ""
}

// succeed returns an edit that gives the place of one of some voters to its successor.
func (l limits) succeed(c tob.Configuration, of look, among []process.ID) (e tob.Edit, what string) {
	for _, p := range ids.Without(c.Learners, c.Goal()) {
		if old := c.Succeeds(p); slices.Contains(among, old) && of(p).fit() && of(old).Silence >= l.patience {
			return swap(c, old, p), fmt.Sprintf("replace %v, which is down, by its successor %v", old, p)
		}
	}
	return e, ""
}

// ready returns the learners with a wish that can vote. A successor waits for the place of its predecessor.
func ready(c tob.Configuration, of look, w tob.Wish) []process.ID {
	return ids.Those(c.Learners, func(p process.ID) bool {
		return c.Waits(p, w) && c.Succeeds(p) == 0 && of(p).fit()
	})
}

// swap returns the edit that replaces a voter. The wish of that voter marks the edit as automatic.
func swap(c tob.Configuration, old, fresh process.ID) tob.Edit {
	e, label := keeping(c, tob.Edit{Add: []process.ID{fresh}}), c.Home(old).Label
	label.Wish = tob.WishSpare
	e.Remove, e.Labels[old] = []process.ID{old}, label
	return e
}

// keeping makes an edit keep the wishes of its processes. The edit of an operator ends them.
func keeping(c tob.Configuration, e tob.Edit) tob.Edit {
	e.Labels = map[process.ID]tob.Label{}
	for _, p := range e.Named() {
		e.Labels[p] = c.Home(p).Label
	}
	return e
}

// unblock returns an edit that takes learners out of a target which waits for them. They keep their wishes.
// No such edit completes a removal. It calls the removal off (tob.Edit.Overlooks), or names other newcomers.
func (l limits) unblock(c tob.Configuration, of look) (e tob.Edit, what string) {
	joiners, leavers := c.Joiners(), ids.Without(c.Members, c.Target)
	leave := func(late []process.ID) (tob.Edit, string) {
		return keeping(c, tob.Edit{Learn: late}),
			fmt.Sprintf("leave %v a learner, because it does not work", late)
	}
	failed := ids.Those(leavers, func(p process.ID) bool { return c.Home(p).Label.Wish == tob.WishSpare })
	back := ids.Those(failed, func(p process.ID) bool { return of(p).Heard })
	if back != nil && joiners != nil {
		return keeping(c, tob.Edit{Learn: joiners}), fmt.Sprintf("keep %v, which is back", back)
	}
	if e, what = l.succeed(c, of, joiners); what != "" {
		return e, what
	}
	late := ids.Those(joiners, func(p process.ID) bool {
		return of(p).Idle >= l.patience || of(p).Slow && of(p).Awaited/stalePatiences >= l.patience
	})
	if failed != nil && late != nil {
		return leave(late)
	}
	late = ids.Those(late, func(p process.ID) bool { return c.Home(p).Label.Wish == tob.WishMember })
	switch newcomers := ready(c, of, tob.WishMember); {
	case late == nil:
	case leavers == nil:
		return leave(late)
	case len(newcomers) >= len(late): // An operator's removal has counted on the newcomers.
		return keeping(c, tob.Edit{Learn: late, Add: newcomers}),
			fmt.Sprintf("make %v a member in the place of %v, which does not work", newcomers, late)
	}
	// The change is an operator's. It yields only to a promotion, and only after the longer time.
	if late = ids.Those(joiners, func(p process.ID) bool { return of(p).Idle >= l.lost }); late != nil {
		c.Learners, c.Target = ids.Without(c.Learners, c.Members, joiners), nil
		if _, due := l.promote(c, of); due != "" {
			return leave(late)
		}
	}
	return e, ""
}
