package walk

import (
	"context"
	"errors"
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
	if o.taker(0) == nil {
		return false
	}
	switch s.Do {
	case Add:
		return fresh(s.P) && s.N != Known || stays && s.N == Known && !slices.Contains(o.now.Members, s.P)
	case Learn:
		return fresh(s.P) && s.N != Known || member && s.N == Known && len(goal) > 1
	case Replace:
		return member && fresh(s.Q)
	case Remove:
		return stays && !slices.Equal(goal, []process.ID{s.P})
	case Cancel:
		return o.now.Target != nil
	case Lead, Announce, Mistype:
		return member
	case Move: // The announcement must be decided.
		others := func(h *host) bool { return (h.id != s.P || s.N == 1) && h.able() }
		return member && o.hosts[s.P].sound() && o.quiet() && o.now.Target == nil && s.Haste == 0 &&
			o.majority(goal, others) && o.otherHolds(o.hosts[s.P])
	default:
		return true
	}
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
		wait = patience
	} else if s.Haste > 0 {
		wait = s.Haste
	}
	ctx, cancel := o.within(wait)
	defer cancel()
	c, err := at.program.Node().Edit(ctx, e)
	_, refused := errors.AsType[*tob.EditError](err)
	if _, wrong := errors.AsType[*node.ConfigError](err); !refused && !wrong {
		o.dismiss(s)
	}
	o.see(c)
	if o.look(); err != nil && due {
		o.fail(Ends, "%v, given at %v, fails although all that it needs is up: %v", s, at.id, err)
	}
	decided := quiet && s.Haste == 0 && o.now.Epoch > before.Epoch
	if (errors.Is(err, context.DeadlineExceeded) || errors.Is(err, node.ErrRemoved)) && !decided {
		o.lurks = o.now.Epoch + 1
	}
	if quiet && err == nil && (s.Do == Remove || s.Do == Cancel) {
		o.sparesOthers(before, s)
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
		e.Add, e.Addresses = p, o.welcome(s.P, s.N)
	case Learn:
		e.Learn, e.Addresses = p, o.welcome(s.P, s.N)
	case Replace:
		e.Remove, e.Add, e.Addresses = p, []process.ID{s.Q}, o.welcome(s.Q, s.N)
	case Remove:
		e.Remove = p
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

// welcome sets up a process if it is new, and returns the addresses of the command that adds it.
func (o *operator) welcome(id process.ID, arrival int) map[process.ID]string {
	if arrival == Known {
		return map[process.ID]string{id: o.hosts[id].address}
	}
	member, h := o.taker(0), o.newHost(id)
	h.newcomer = true
	if arrival == Sparse && !o.refiled {
		h.file = map[process.ID]string{id: h.address, member.id: member.address}
	}
	if arrival != Late {
		o.start(h)
	}
	if arrival == Mistyped {
		return o.mistype(h)
	}
	return map[process.ID]string{id: h.address}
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
	case o.now.Target != nil:
		return false
	}
	goal := slices.DeleteFunc(slices.Concat(o.now.Members, e.Add), func(id process.ID) bool {
		return slices.Contains(e.Remove, id) || slices.Contains(e.Learn, id)
	})
	return o.ready(slices.Compact(slices.Sorted(slices.Values(goal))))
}

// dismiss notes the processes that a command may retire.
func (o *operator) dismiss(s Step) {
	switch h := o.hosts[s.P]; s.Do {
	case Remove:
		h.dismissed, h.successor = true, nil
		if !h.newcomer {
			return
		}
	case Replace:
		if h.successor = nil; !h.dismissed {
			h.dismissed, h.successor = true, o.hosts[s.Q]
		}
		return
	case Cancel:
	default:
		return
	}
	for _, h := range o.all() { // The change is given up, with all its newcomers.
		h.dismissed = h.dismissed || h.newcomer
	}
}

// sparesOthers judges OW3 after a command: it must not complete a waiting removal that it does not name.
func (o *operator) sparesOthers(before tob.Configuration, s Step) {
	for _, id := range before.Members {
		if id != s.P && !slices.Contains(o.staying(), id) {
			o.fail(AsAsked, "%v is removed by a command that does not name it: %v", id, s)
		}
	}
}
