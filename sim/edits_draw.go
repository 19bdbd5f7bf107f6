package sim

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// drawEdits gives a run its spares. Edits have a random source of their own.
func (r *runner) drawEdits(seed uint64) {
	if !r.config.Edited(seed) {
		return
	}
	n := r.config.Processes
	r.edits = newEditing(r, max(0, min(n+2, mostScheduled-n)))
	r.edits.draws = rng(seed, 11)
	r.edits.budget = r.config.Edits
	if r.faults.down == 0 {
		r.faults.down = time.Duration(1+r.edits.draws.IntN(60)) * time.Millisecond
	}
	if r.config.Joins {
		r.edits.joins = newJoining(r.edits)
		*r.plan.parts = r.edits.joins.equip(*r.plan.parts)
	}
}

// scheduleEdits puts edits and deaths on the calendar. More edits follow when these begin or end.
func (e *editing) scheduleEdits() {
	if e.joins != nil {
		e.joins.schedule()
	}
	for range 1 + e.draws.IntN(max(e.budget+1, 2)/2) {
		e.after(e.config.Duration, e.drawEdit)
	}
	for range e.draws.IntN(3) {
		e.after(e.config.Duration, func() { e.perhapsKill(e.anyone()) })
	}
}

// after does something within a time, unless the faults have healed by then.
func (e *editing) after(most time.Duration, do func()) {
	e.unlessHealed(time.Duration(e.draws.Int64N(int64(most))), do)
}

func (e *editing) oneIn(n int) bool { return e.draws != nil && !e.healed && e.draws.IntN(n) == 0 }

// perhapsFollow may begin an edit right after the end of another.
func (e *editing) perhapsFollow() {
	if e.oneIn(2) {
		e.after(20*time.Millisecond, e.drawEdit)
	}
}

// perhapsCrash may crash a process soon.
func (e *editing) perhapsCrash(p process.ID, within time.Duration) {
	if e.config.Faults.Crashes && e.oneIn(4) {
		e.after(within, func() { e.crash(p) })
	}
}

func (e *editing) perhapsKill(p process.ID) {
	if e.config.Faults.Crashes {
		e.kill(p)
	}
}

// drawEdit begins an edit at some process, and starts its newcomers.
func (e *editing) drawEdit() {
	if e.budget == 0 {
		return
	}
	c := e.chain.latest()
	edit := e.someEdit(c)
	if e.oneIn(6) {
		edit.Limits = e.someLimits()
	}
	if !e.layered && e.oneIn(2) { // Then a newcomer needs a BASE.
		for _, p := range e.present() {
			e.truncate(p)
		}
	}
	editor := e.some(slices.Concat(c.Members, c.Learners, c.Auxiliaries), 1)[0]
	if !e.edit(editor, edit) {
		e.perhapsFollow()
		return
	}
	e.budget--
	for _, p := range slices.Concat(edit.Add, edit.Learn) {
		e.after(40*time.Millisecond, func() { e.join(p) })
	}
	e.perhapsCrash(editor, 30*time.Millisecond)
	if e.oneIn(4) {
		e.after(3*time.Millisecond, e.drawEdit)
	}
}

// join starts a spare for the first time.
func (e *editing) join(p process.ID) {
	if int(p) > e.config.Processes && e.world.Host(p).incarnation == 0 && e.mayStart(p) {
		e.record.note(Intervention{Act: ActStart, Process: p})
		e.world.Start(p)
	}
}

// someEdit draws an edit of a configuration. The process that gets it may reject it.
func (e *editing) someEdit(c tob.Configuration) tob.Edit {
	if c.Disks != nil && e.oneIn(3) {
		return e.diskEdit(c)
	}
	goal := c.Goal()
	if len(c.Auxiliaries) > 0 && e.oneIn(6) { // Perhaps right after a death.
		e.dead(goal)
		return tob.Edit{Remove: c.Auxiliaries}
	}
	one := func() []process.ID { return e.some(goal, 1) }
	kinds := []func() tob.Edit{
		func() tob.Edit { return tob.Edit{Add: e.fresh(1 + e.draws.IntN(2))} },
		func() tob.Edit { return tob.Edit{Remove: e.some(c.Processes(), 1+e.draws.IntN(2))} },
		func() tob.Edit { return e.replace(one()) },
		func() tob.Edit { return e.replace(e.dead(goal)) },
		func() tob.Edit { return e.replace(goal) },
		func() tob.Edit { return e.replace(e.leader(goal)) },
		func() tob.Edit { return e.replace(e.allButExiled(goal)) },
		func() tob.Edit { return tob.Edit{Remove: e.leader(goal)} },
		func() tob.Edit { return tob.Edit{Learn: e.fresh(1)} },
		func() tob.Edit { return tob.Edit{Learn: one(), Add: e.some(c.Learners, 1)} },
		func() tob.Edit { return tob.Edit{Leader: one()[0]} },
		func() tob.Edit { return tob.Edit{Limits: e.someLimits()} },
	}
	if left := e.those(func(p process.ID) bool { return e.left[p] }); len(left) > 0 && e.oneIn(5) {
		return tob.Edit{Add: e.some(left, 1)}
	}
	return kinds[e.draws.IntN(len(kinds))]()
}

func (e *editing) someLimits() tob.Agreed {
	l := tob.Agreed{Window: 1 + e.draws.Uint64N(6), ClientIdle: 25 + e.draws.Uint64N(40)}
	if e.oneIn(2) {
		l.Clients = 2 + e.draws.IntN(7)
	}
	l.ClientIdle = e.plan.fairIdle(len(e.world.all), e.monitor.options.Limits.With(l))
	return l
}

// replace replaces as many of some processes as there are spares for.
func (e *editing) replace(old []process.ID) tob.Edit {
	fresh := e.fresh(len(old))
	return tob.Edit{Add: fresh, Remove: listOf(old[:len(fresh)])}
}

// dead is a member that is down for good, if one is or may be. Otherwise it is any member.
func (e *editing) dead(members []process.ID) []process.ID {
	if i := slices.IndexFunc(members, func(p process.ID) bool { return e.gone[p] }); i >= 0 {
		return members[i : i+1]
	}
	victim := e.some(members, 1)
	e.perhapsKill(victim[0])
	return victim
}

// allButExiled cuts a member off until the faults heal, if they allow it, and returns the others.
func (e *editing) allButExiled(members []process.ID) []process.ID {
	i := e.draws.IntN(len(members))
	var links []Link
	for _, p := range e.those(func(p process.ID) bool { return p != members[i] }) {
		links = append(links, Link{p, members[i]}, Link{members[i], p})
	}
	if e.config.Faults.Partitions && len(links) > 0 && e.world.now < e.config.Duration {
		length := e.config.Duration - e.world.now
		e.record.note(Intervention{Act: ActCut, Links: links, For: length})
		e.cut(links, length)
	}
	return slices.Delete(slices.Clone(members), i, i+1)
}

// leader is a member that elects itself, or else any member.
func (e *editing) leader(members []process.ID) []process.ID {
	for i, p := range members {
		if running, up := e.world.Host(p).actor.(*seasons.Process); up {
			if leader, _ := running.Leader(); leader == p {
				return members[i : i+1]
			}
		}
	}
	return e.some(members, 1)
}

// fresh are up to n spares that no edit has named.
func (e *editing) fresh(n int) []process.ID {
	all := e.those(func(p process.ID) bool { return int(p) > e.config.Processes && !e.named[p] })
	return listOf(all[:min(n, len(all))])
}

// some draws up to n of some processes, in ascending order.
func (e *editing) some(of []process.ID, n int) (drawn []process.ID) {
	for _, i := range e.draws.Perm(len(of))[:min(n, len(of))] {
		drawn = append(drawn, of[i])
	}
	slices.Sort(drawn)
	return drawn
}

func (e *editing) those(are func(p process.ID) bool) []process.ID {
	return slices.DeleteFunc(slices.Clone(e.world.all), func(p process.ID) bool { return !are(p) })
}
