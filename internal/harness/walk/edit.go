package walk

import (
	"context"
	"errors"
	"maps"
	"slices"

	"paxon/node"
	"paxon/process"
	"paxon/tob"
)

// taker returns the process that takes a command: the wanted one, or else the first that can. It may be nil.
func (o *operator) taker(wanted process.ID) *host {
	ids := o.those(o.staying(), func(h *host) bool { return h.able() && !h.newcomer })
	if slices.Contains(ids, wanted) {
		return o.hosts[wanted]
	}
	if len(ids) == 0 {
		return nil
	}
	return o.hosts[ids[0]]
}

// canEdit is can for the steps that edit the configuration.
func (o *operator) canEdit(s Step) bool {
	fresh := func(id process.ID) bool { return int(id) > o.founders && id <= lastID && o.hosts[id] == nil }
	stays, goal := slices.Contains(o.staying(), s.P), o.now.Goal()
	member := slices.Contains(goal, s.P) && slices.Contains(o.now.Members, s.P)
	if o.taker(0) == nil || o.Tended && !o.quiet() {
		return false
	}
	switch s.Do {
	case Add:
		learner := stays && !slices.Contains(o.now.Members, s.P)
		return (fresh(s.P) && s.N != Known || learner && s.N == Known) && (s.Q == 0 || fresh(s.Q))
	case Learn:
		return fresh(s.P) && s.N != Known || member && s.N == Known && len(goal) > 1
	case Replace:
		if s.SameMachine && !o.vacant(s.P) {
			return false
		}
		learner := slices.Contains(without(o.now.Learners, slices.Concat(goal, o.now.Members)...), s.Q)
		return slices.Contains(goal, s.P) && (fresh(s.Q) && s.N != Known || learner && s.N == Known)
	case ReplaceAll:
		return o.now.Target == nil && !slices.ContainsFunc(o.relief(s), func(id process.ID) bool {
			return !fresh(id)
		})
	case Remove:
		second := s.Q == 0 || s.Q != s.P && slices.Contains(o.staying(), s.Q)
		return stays && second && len(without(goal, s.P, s.Q)) > 0
	case Cancel:
		return o.now.Target != nil
	case Lead, Announce, Mistype:
		return member
	case Move: // The announcement must be decided.
		others := func(h *host) bool { return (h.id != s.P || s.N == 1) && h.able() }
		return member && o.hosts[s.P].sound() && o.steady() && s.Haste == 0 &&
			o.quorum(goal, others) && o.otherHolds(o.hosts[s.P])
	default:
		return true
	}
}

func without(all []process.ID, some ...process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(all), func(id process.ID) bool { return slices.Contains(some, id) })
}

// relief returns the newcomers of a ReplaceAll.
func (o *operator) relief(s Step) (ids []process.ID) {
	for range o.now.Members {
		ids = append(ids, s.Q+process.ID(len(ids)))
	}
	return ids
}

// edit gives a command of "paxon members".
func (o *operator) edit(s Step) {
	e := o.prepare(s)
	o.look()
	at := o.taker(s.At)
	if at == nil {
		return
	}
	before, quiet, due := o.now, o.quiet(), s.Haste == 0 && o.due(s, e)
	wait := glance
	if due {
		wait = patience + o.Thin.Time(o.hauled*len(e.Add)) // All newcomers may copy from one process.
	} else if s.Haste > 0 {
		wait = s.Haste
	}
	ctx, cancel := o.within(wait)
	defer cancel()
	for _, id := range e.Add {
		o.hosts[id].commanded = true
	}
	if s.Do == Remove {
		o.wanted = min(o.wanted, len(goalOf(e, before)))
	}
	c, err := at.program.Node().Edit(ctx, e)
	_, refused := errors.AsType[*tob.EditError](err)
	if _, wrong := errors.AsType[*node.ConfigError](err); !refused && !wrong {
		o.dismiss(e, before)
	}
	o.see(c)
	if o.look(); err != nil && due {
		fail(Ends, "%v, given at %v, fails although all that it needs is up: %v", s, at.id, err)
	}
	decided := quiet && s.Haste == 0 && o.now.Epoch > before.Epoch
	if (errors.Is(err, context.DeadlineExceeded) || errors.Is(err, node.ErrRemoved)) && !decided {
		o.lurks = o.now.Epoch + 1
	}
	if quiet && err == nil {
		o.hasEffect(s, e, before)
	}
	if s.Do == Move {
		o.stop(o.hosts[s.P])
		o.start(o.hosts[s.P])
	}
}

// prepare does what comes before a command, and returns its edit.
func (o *operator) prepare(s Step) (e node.Edit) {
	p := []process.ID{s.P}
	switch s.Do {
	case Add:
		e.Add = without([]process.ID{s.P, s.Q}, 0)
		e.Addresses = o.welcomeAll(e.Add, s.N)
	case Learn:
		e.Learn, e.Addresses = p, o.welcome(s.P, s.N)
	case Replace:
		e.Remove, e.Add, e.Addresses = p, []process.ID{s.Q}, o.welcomeSuccessor(s)
	case ReplaceAll:
		e.Remove, e.Add = o.now.Members, o.relief(s)
		e.Addresses = o.welcomeAll(e.Add, s.N)
	case Remove:
		e.Remove = without([]process.ID{s.P, s.Q}, 0)
	case Cancel:
		e.Cancel = true
	case Lead:
		e.Leader = s.P
	case Window:
		e.Limits.Window = uint64(s.N)
	case Clients:
		e.Limits.Clients = s.N
	case Mistype:
		e.Add, e.Addresses = p, o.mistype(o.hosts[s.P])
	case Move:
		h := o.hosts[s.P]
		if s.N == 0 {
			o.stop(h)
		}
		h.address = o.newAddress("host")
		o.refile(h)
		fallthrough
	default:
		e.Add, e.Addresses = p, map[process.ID]string{s.P: o.hosts[s.P].address}
	}
	return e
}

// welcomeAll is welcome of several processes. The arrival is that of the first, and the others come.
func (o *operator) welcomeAll(ids []process.ID, arrival int) map[process.ID]string {
	addresses := o.welcome(ids[0], arrival)
	for _, id := range ids[1:] {
		maps.Copy(addresses, o.welcome(id, Comes))
	}
	return addresses
}

// welcome sets up a process if it is new, and returns the addresses of the command that adds it.
func (o *operator) welcome(id process.ID, arrival int) map[process.ID]string {
	if arrival == Known {
		known := o.hosts[id]
		known.unmet = known.unmet || o.mayBeUnmet(id)
		return map[process.ID]string{id: known.address}
	}
	member, h := o.taker(0), o.newHost(id)
	h.newcomer = true
	if arrival == Sparse && !o.refiled && member != nil {
		h.file = map[process.ID]string{id: h.address, member.id: member.address}
	}
	if arrival == Mistyped { // No member can dial it.
		o.refile(h)
	}
	if arrival != Late {
		o.start(h)
	}
	if arrival == Mistyped {
		return o.mistype(h)
	}
	return map[process.ID]string{id: h.address}
}

// mayBeUnmet reports whether the leader may know no directory of a process. The process has then never run,
// or has ended before it reached each member.
func (o *operator) mayBeUnmet(id process.ID) bool {
	lacks := func(h *host) bool { return h.runs() && h.status.Directories[id] == "" }
	return o.now.Home(id).Directory == "" && len(o.those(o.now.Members, lacks)) > 0
}

// mistype returns a wrong address of a process. Its file is right at its next start.
func (o *operator) mistype(h *host) map[process.ID]string {
	o.refile(h)
	o.refiled = true
	return map[process.ID]string{h.id: o.newAddress("typo")}
}

// due reports whether a command must succeed: no row of the manual's table lets it wait.
func (o *operator) due(s Step, e node.Edit) bool {
	switch {
	case !o.quiet():
		return false
	case s.Do == Lead:
		return o.hosts[s.P].able() && o.now.Target == nil
	case s.Do == Cancel || s.Do == Window || s.Do == Clients:
		return true
	case s.is(Remove, Replace) && s.P == o.demoted():
	case o.now.Target != nil: // Only another newcomer gets past it, unless a removal lacks its quorum.
		counts := func(h *host) bool { return h.able() || !slices.Contains(o.now.Members, h.id) }
		if s.Do != Replace || slices.Contains(o.now.Members, s.P) || !o.quorum(o.now.Target, counts) {
			return false
		}
	}
	return o.ready(goalOf(e, o.now))
}

// goalOf returns the members that an edit asks for, unless it calls off a change.
func goalOf(e node.Edit, c tob.Configuration) []process.ID {
	goal := without(slices.Concat(c.Goal(), e.Add), slices.Concat(e.Remove, e.Learn)...)
	return slices.Compact(slices.Sorted(slices.Values(goal)))
}

// dismiss notes the processes that an edit of a configuration may retire.
func (o *operator) dismiss(e node.Edit, c tob.Configuration) {
	for i, id := range e.Remove {
		h, before := o.hosts[id], o.hosts[id].dismissed
		if h.dismissed, h.successors = true, nil; len(e.Add) == 0 {
			continue
		}
		successor := o.hosts[e.Add[i]]
		if !before && slices.Contains(c.Members, id) {
			h.successors = []*host{successor}
		}
		for _, other := range o.all() { // A replacement that waits for h gets another newcomer.
			if slices.Contains(other.successors, h) {
				other.successors = append(other.successors, successor)
			}
		}
	}
	for _, h := range o.all() {
		h.dismissed = h.dismissed || e.Cancel && h.newcomer
	}
}

// calledOff reports whether no change of members waits. With auxiliaries, the earlier non-voters stay in the
// target, because they may be demoted members.
func (o *operator) calledOff() bool {
	c := o.now
	if len(c.Auxiliaries) == 0 {
		return c.Target == nil
	}
	leavers := without(c.Members, c.Goal()...)
	newcomers := o.those(c.Joiners(), func(h *host) bool { return !h.started })
	return len(leavers) == 0 && len(newcomers) == 0
}

// hasEffect judges OW3 after a command that has succeeded, and that no other has overlapped.
func (o *operator) hasEffect(s Step, e node.Edit, before tob.Configuration) {
	c, done := o.now, true
	switch s.Do {
	case Cancel:
		done = o.calledOff()
	case Window:
		done = c.Limits.Window == e.Limits.Window
	case Clients:
		done = c.Limits.Clients == e.Limits.Clients
	case Add, Replace, ReplaceAll:
		done = slices.Equal(c.Goal(), goalOf(e, before))
	default:
	}
	for p, address := range e.Addresses {
		done = done && c.Home(p).Address == address
	}
	if !done {
		fail(AsAsked, "%v succeeds, and the cluster is at %v with the limits %+v", s, c, c.Limits)
	}
	if s.Do != Remove && s.Do != Cancel {
		return
	}
	if gone := without(before.Members, slices.Concat(e.Remove, o.staying())...); len(gone) > 0 {
		fail(AsAsked, "%v are removed by a command that does not name them: %v", gone, s)
	}
}
