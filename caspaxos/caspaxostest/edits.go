package caspaxostest

import (
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/process"
)

// edits asks for edits of the membership at some times, each time two processes at once.
func (s *stage) edits() {
	r := s.Random
	for range s.plan.edits {
		at := time.Duration(r.Int64N(int64(duration)))
		for range 2 {
			s.World.At(at, func() { s.ask(s.anyone(), edit(s.drawEdit())) })
		}
	}
}

// drawEdit draws an edit that adds a process, removes one, or does both.
func (s *stage) drawEdit() (e caspaxos.Edit) {
	one, other := []process.ID{s.anyone()}, []process.ID{s.anyone()}
	switch s.Random.IntN(3) {
	case 0:
		e.Add = one
	case 1:
		e.Remove = one
	default:
		if e.Add = one; other[0] != one[0] {
			e.Remove = other
		}
	}
	return e
}

// wanted are the processes that a configuration leads to as acceptors.
func wanted(c caspaxos.Configuration) []process.ID {
	if len(c.Target) > 0 {
		return c.Target
	}
	return c.Acceptors()
}

// edited is what an edit makes of some acceptors.
func edited(of []process.ID, e caspaxos.Edit) []process.ID {
	all := slices.Concat(of, e.Add)
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(p process.ID) bool {
		return slices.Contains(e.Remove, p)
	})
}

// origin are the acceptors that an edit applies to. An edit that gives up the newcomer of a replacement calls
// the replacement off.
func origin(c caspaxos.Configuration, e caspaxos.Edit) []process.ID {
	present := slices.DeleteFunc(slices.Clone(c.Acceptors()), func(p process.ID) bool {
		return slices.ContainsFunc(c.Learners, func(l caspaxos.Learner) bool { return l.Process == p })
	})
	outside := func(some []process.ID, others ...[]process.ID) int {
		return len(edited(some, caspaxos.Edit{Remove: slices.Concat(others...)}))
	}
	goal := wanted(c)
	givenUp := outside(goal, present) - outside(goal, present, e.Remove)
	if e.Cancel || outside(present, goal, e.Add, e.Remove) > 0 && givenUp > outside(e.Add, goal) {
		return present
	}
	return goal
}

// follows demands that no configuration leads to other acceptors than the one before, unless a single change
// that was asked for explains the difference.
func (s *stage) follows() {
	last := s.newest().Epoch
	for epoch := s.plan.initial.Epoch + 1; epoch <= last; epoch++ {
		before, known := s.seen[epoch-1]
		c, seen := s.seen[epoch]
		if !known || !seen { // No process has installed one of them.
			continue
		}
		from, to := wanted(before), wanted(c)
		if !slices.Equal(from, to) && !slices.ContainsFunc(s.changes, func(c *reconfiguration) bool {
			return c.kind == ofMembers && slices.Equal(c.target, to) ||
				c.kind == ofEdit && slices.Equal(edited(origin(before, c.edit), c.edit), to)
		}) {
			s.fail(Membership, "epoch %d leads to the acceptors %v, not to %v: nobody asked for that",
				epoch, to, from)
			return
		}
	}
}
