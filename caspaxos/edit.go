package caspaxos

import (
	"slices"

	"paxon/process"
)

// Edit is a change of membership. It names only the processes that it is about, and is applied to the
// configuration that was decided last, whichever the caller knows. So edits at the same time, at any
// processes, add up. An edit that was made already changes nothing if it is asked for again.
//
// Lists of processes are in ascending order. No list may be modified afterwards.
type Edit struct {
	// Target or Proposers replace the present ones: see Reconfigure and ReconfigureProposers. If one of
	// them is set, all other lists of processes are empty.
	Target, Proposers []process.ID
	// Add become acceptors and proposers. Remove stop being either.
	Add, Remove []process.ID
	// Propose become proposers, and Abstain stop being proposers. Whether they are acceptors does not
	// change.
	Propose, Abstain []process.ID
	// At are addresses that replace those in the configuration. Known are added where it has none.
	At, Known []Address
	// Cancel first calls off the change of acceptors that is under way: the present ones stay, and learners
	// are given up. So does an edit that removes a learner of a replacement, and adds no other in its place.
	Cancel bool
}

// lists are all lists of processes of the edit.
func (e Edit) lists() [][]process.ID {
	return [][]process.ID{e.Target, e.Proposers, e.Add, e.Remove, e.Propose, e.Abstain}
}

// sensible reports whether the edit is well formed: its lists are in order and not all empty, and do not
// contradict each other.
func (e Edit) sensible() bool {
	named := 0
	for _, ids := range e.lists() {
		if !ascending(ids) {
			return false
		}
		named += min(len(ids), 1)
	}
	in, out := union(e.Add, e.Propose), union(e.Remove, e.Abstain)
	return (named > 0 || e.Cancel) && count(in, out) == 0 && (!e.absolute() || named == 1 && !e.Cancel)
}

// absolute reports whether the edit replaces the present acceptors or proposers.
func (e Edit) absolute() bool { return len(e.Target)+len(e.Proposers) > 0 }

// equal reports whether two edits ask for the same. Known does not matter.
func (e Edit) equal(o Edit) bool {
	return slices.EqualFunc(e.lists(), o.lists(), slices.Equal) && slices.Equal(e.At, o.At) &&
		e.Cancel == o.Cancel
}

// on applies the edit to a configuration. The status is Pending with the next configuration, Done if the
// edit changes nothing, and otherwise the reason why it is refused.
func (e Edit) on(c Configuration) (next Configuration, status Status) {
	target, changes := e.target(c)
	proposers := e.proposers(c)
	switch {
	case len(c.Target) > 0 && len(e.Proposers)+len(e.Propose)+len(e.Abstain) > 0:
		return c, Full // The change of the acceptors has its own plan for the proposers.
	case !changes && slices.Equal(proposers, c.Proposers) && !e.moves(c):
		return c, Done
	case len(e.Remove)+len(e.Abstain) > 0 && !c.led(target, proposers):
		return c, Unled
	case !changes:
		target = c.Target
	}
	next = c.toward(target, slices.Concat(e.unknown(c), e.At))
	next.Proposers = proposers
	return next, Pending
}

// Goal returns the acceptors that the edit leads to from a configuration.
func (e Edit) Goal(c Configuration) []process.ID {
	target, _ := e.target(c)
	return target
}

// target are the acceptors at the end of the change, and whether the edit changes them.
func (e Edit) target(c Configuration) (target []process.ID, changes bool) {
	if len(e.Target) > 0 {
		return e.Target, !slices.Equal(e.Target, c.Target)
	}
	now := c.Target
	if len(now) == 0 {
		now = c.Acceptors()
	}
	from := now
	if accepting := c.accepting(); e.Cancel || e.givesUp(accepting, now) {
		from = accepting
	}
	target = lacking(union(from, e.Add), e.Remove)
	return target, !slices.Equal(target, now)
}

// givesUp reports whether the edit takes a newcomer out of a replacement, and does not name all that it
// replaces.
func (e Edit) givesUp(accepting, target []process.ID) bool {
	replaced := lacking(accepting, union(target, union(e.Add, e.Remove)))
	return len(replaced) > 0 && count(lacking(target, accepting), e.Remove) > len(lacking(e.Add, target))
}

// proposers are those of the next configuration. Processes that become acceptors, or stop being acceptors,
// are not changed here: the plan makes them proposers, or removes them, on the way (Configuration.Next).
func (e Edit) proposers(c Configuration) []process.ID {
	if len(e.Proposers) > 0 {
		return e.Proposers
	}
	proposers := lacking(union(c.Proposers, e.Propose), e.Abstain)
	for _, p := range e.Add {
		if c.accepts(p) {
			proposers = union(proposers, []process.ID{p})
		}
	}
	for _, p := range e.Remove {
		if !c.accepts(p) {
			proposers = without(proposers, p)
		}
	}
	return proposers
}

// accepts reports whether a process is an acceptor, and not a learner any more.
func (c Configuration) accepts(p process.ID) bool {
	return has(c.Acceptors(), p) && c.learner(p) == 0
}

// accepting are the processes that accept.
func (c Configuration) accepting() []process.ID {
	learns := func(p process.ID) bool { return c.learner(p) != 0 }
	return slices.DeleteFunc(slices.Clone(c.Acceptors()), learns)
}

// led reports whether there are proposers, and whether one of them will be an acceptor. Proposers that are
// no acceptors are in no quorum, and so are easily given up. If there were no others, the cluster could
// then never be changed again.
func (c Configuration) led(target, proposers []process.ID) bool {
	return len(proposers) > 0 && slices.ContainsFunc(target, func(p process.ID) bool {
		return has(proposers, p) || !c.accepts(p)
	})
}

// moves reports whether the edit has an address that differs from the configuration's.
func (e Edit) moves(c Configuration) bool {
	return slices.ContainsFunc(e.At, func(a Address) bool { return !slices.Contains(c.Addresses, a) })
}

// unknown are the addresses in Known that the configuration lacks.
func (e Edit) unknown(c Configuration) []Address {
	return slices.DeleteFunc(slices.Clone(e.Known), func(a Address) bool {
		return slices.ContainsFunc(c.Addresses, func(o Address) bool { return o.Process == a.Process })
	})
}

// lacking are the processes that are not among the others.
func lacking(ids, others []process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(p process.ID) bool { return has(others, p) })
}
