package sim

import (
	"slices"
	"time"

	"paxon/internal/ids"
	"paxon/internal/steward"
	"paxon/process"
	"paxon/tob"
)

// The names of the properties of the automatic edits, which runs with Config.Joins check.
const (
	// VotersStay says that no automatic edit leaves fewer voters than wanted.
	VotersStay = "ST1 Voters"
	// Spared says that no automatic edit removes a process that runs, and that the members hear.
	Spared = "ST2 Spared"
	// Able says that no process becomes a voter that cannot run the machine.
	Able = "ST3 Able"
	// Restored says that in the end each member and each newcomer that works votes. Each member that is
	// down has given its place to a spare or to its successor, if there is one.
	Restored = "ST4 Restored"
)

// joinsJudge is the state of checking the stewards. It follows the faults, and not what a steward knows.
type joinsJudge struct {
	// absences are by the numbers of a steward and of another process.
	absences [mostScheduled + 1][mostScheduled + 1]absence
	unable   []process.ID // They cannot run the machine.
	barred   uint64       // An automatic edit to this epoch would have left the assumptions of the variant.
}

// absence tells for how long a steward could rightly have missed a process.
type absence struct {
	away time.Duration // Since the steward must have heard of it last.
	near time.Duration // For so long both have run, and have been in touch.
}

// glance is the time between two looks at the faults.
const glance = 8 * time.Millisecond

// watch adds a glance to the absences, and does so again after each glance.
func (j *joining) watch() {
	j.world.At(glance, j.watch)
	c := j.chain.latest()
	all := c.Processes()
	current := ids.Those(all, func(p process.ID) bool {
		return j.runs(p) && slices.Equal(broadcastOf(j.world.Host(p)).Configurations.All(), all)
	})
	for _, p := range all {
		j.followVote(p)
		var hearers []process.ID
		if j.runs(p) {
			hearers = ids.Those(current, func(m process.ID) bool { return j.linked(p, m) })
		}
		// A steward counts only while a majority is in touch with it, unless a process may lead without one.
		known := !j.plan.undeposed && j.plan.byNumber &&
			len(ids.Those(c.Members, ids.In(hearers))) >= process.Majority(len(c.Members))
		for _, s := range all {
			near := slices.ContainsFunc(hearers, func(m process.ID) bool { return j.linked(m, s) })
			a := &j.absences[s][p]
			if a.near += glance; !near || !slices.Contains(current, s) {
				a.near = 0
			}
			if a.near >= j.patience {
				a.away = 0
			} else if !near && !known {
				a.away += glance
			}
		}
	}
}

// followVote lets further processes crash once a restarted member says that it votes, as an operator does.
func (j *joining) followVote(p process.ID) {
	h := j.world.Host(p)
	if !h.up || h.incarnation == 1 || j.stewards[p].Voteless() {
		return
	}
	if c := broadcastOf(h).Configurations.Latest(); slices.Contains(c.Members, p) {
		names := func(c tob.Configuration) bool { return c.Life(p) == h.incarnation }
		j.held = max(j.held, slices.IndexFunc(j.chain, names))
	}
}

// runs reports whether a process gives signs of life.
func (j *joining) runs(p process.ID) bool {
	h := j.world.Host(p)
	return h.up && h.pause == nil && h.Store.Healthy(hanging)
}

func (j *joining) linked(p, q process.ID) bool { return !j.world.Broken(p, q) && !j.world.Broken(q, p) }

// judge checks ST1 and ST2 for an automatic edit of the latest configuration.
func (j *joining) judge(by process.ID, e tob.Edit) {
	last := j.chain.latest()
	next, err := e.Apply(last)
	if err != nil {
		return
	}
	j.monitor.seen.checks(VotersStay, Spared)
	wanted := machines(last, last.Goal())
	if len(last.Auxiliaries) == 0 { // Newcomers that do not come may be given up.
		wanted = min(wanted, machines(last, last.Members))
	}
	if machines(next, next.Goal()) < wanted {
		j.monitor.fail(VotersStay, "%v asks to %s at %v, which leaves the voters %v: expected %d",
			by, editText(e), last, next.Goal(), wanted)
	}
	for _, p := range e.Remove {
		least, name := j.replaceAfter, last.Home(p).Label.Name
		if slices.ContainsFunc(next.Named(name), func(q process.ID) bool { return q != p }) {
			least = j.patience
		}
		if away := j.absences[by][p].away; away < least/2 {
			j.monitor.fail(Spared, "%v asks to %s at %v, but %v was down or out of reach for only %v of %v",
				by, editText(e), last, p, away, least)
		}
	}
}

// machines counts some processes. Those with one name count once.
func machines(c tob.Configuration, some []process.ID) int {
	return len(ids.Those(some, func(p process.ID) bool {
		return !slices.ContainsFunc(c.Named(c.Home(p).Label.Name), func(q process.ID) bool {
			return q < p && slices.Contains(some, q)
		})
	}))
}

// noted follows a fact. A process that cannot run the machine stops soon.
func (j *joining) noted(p process.ID, f process.Fact) {
	if _, is := f.(steward.Unable); j == nil || !is || slices.Contains(j.unable, p) {
		return
	}
	j.unable = append(j.unable, p)
	j.checkAble(j.chain.latest())
	j.world.At(j.within(j.replaceAfter), func() {
		if j.crashed[p], j.gone[p] = true, true; j.world.Host(p).up {
			j.world.Crash(p)
		}
	})
}

// checkAble checks ST3.
func (j *joining) checkAble(c tob.Configuration) {
	j.monitor.seen.checks(Able)
	if voters := ids.Those(j.unable, ids.In(c.Members)); voters != nil {
		j.monitor.fail(Able, "%v cannot run the machine, and votes in %v", voters[0], c)
	}
}

// changed follows the first delivery of a configuration.
func (j *joining) changed(last, c tob.Configuration) {
	if j == nil {
		return
	}
	j.checkAble(c)
	automatic := wishing(c, tob.WishSpare)
	waits := func(p process.ID) bool { return c.Waits(p, tob.WishMember) }
	leavers := ids.Without(last.Members, c.Members)
	promoted := func(is func(p process.ID) bool) bool {
		return slices.ContainsFunc(ids.Without(c.Members, last.Members), is)
	}
	for mark, made := range [...]bool{
		newcomerVotes:  promoted(wishing(c, tob.WishMember)),
		spareVotes:     promoted(automatic) && slices.ContainsFunc(leavers, automatic),
		successorVotes: promoted(func(p process.ID) bool { return last.Succeeds(p) != 0 }),
		joinerGivenUp:  slices.ContainsFunc(last.Joiners(), waits),
	} {
		if made {
			j.world.edits.make(EditMark(mark))
		}
	}
}

func wishing(c tob.Configuration, w tob.Wish) func(p process.ID) bool {
	return func(p process.ID) bool { return c.Home(p).Label.Wish == w }
}

// outdated reports whether the machine of a process has a lower version than those of all members that run.
func (j *joining) outdated(p process.ID) bool {
	if j == nil || !j.world.Host(p).up {
		return false
	}
	version := func(q process.ID) uint32 {
		return j.reports[q].Report(broadcastOf(j.world.Host(q))).State.Version
	}
	return !slices.ContainsFunc(j.chain.latest().Members, func(m process.ID) bool {
		return j.world.Host(m).up && version(m) <= version(p)
	})
}

// restored checks ST4, and reports whether it holds.
func (j *joining) restored(fail failure) bool {
	if j == nil || j.barred > j.chain.latest().Epoch {
		return true
	}
	j.monitor.seen.checks(Restored)
	c := j.chain.latest()
	for _, p := range c.Members {
		if j.world.Host(p).up && j.stewards[p].Voteless() {
			fail(Restored, "%v has restarted, and has no vote at %v", p, c)
			return false
		}
	}
	dead := ids.Those(c.Goal(), func(p process.ID) bool { return j.gone[p] })
	if len(c.Auxiliaries) == 0 {
		dead = ids.Those(c.Members, func(p process.ID) bool { return j.gone[p] })
		leavers := ids.Without(c.Members, c.Goal())
		swaps := slices.ContainsFunc(leavers, wishing(c, tob.WishSpare))
		for _, p := range c.Joiners() {
			if j.gone[p] && (swaps || leavers == nil && c.Home(p).Label.Wish == tob.WishMember) {
				fail(Restored, "the promotion of %v, which is down, is not called off at %v", p, c)
				return false
			}
		}
	}
	for _, p := range ids.Without(c.Learners, c.Members, c.Target) {
		old, wish := c.Succeeds(p), c.Home(p).Label.Wish
		if some := ids.Those(c.Named(c.Home(p).Label.Name), ids.In(c.Members)); old == 0 && some != nil {
			old = some[0] // An operator's removal of it waits.
		}
		switch works := !j.gone[p] && !j.outdated(p); {
		case works && old != 0 && j.gone[old]:
			fail(Restored, "%v has not taken the place of %v, which is down, at %v", p, old, c)
		case works && old == 0 && wish == tob.WishMember:
			fail(Restored, "the newcomer %v has no vote at %v", p, c)
		case works && old == 0 && wish == tob.WishSpare && dead != nil:
			fail(Restored, "the spare %v has not taken the place of %v, which is down, at %v", p, dead[0], c)
		default:
			continue
		}
		return false
	}
	return true
}
