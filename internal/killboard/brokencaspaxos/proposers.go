package brokencaspaxos

import (
	"slices"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/process"
	"paxon/seasons"
)

// addedNotAwaited does not wait for the proposers that were added when it collects. It ignores the floor,
// too, which would replace their ages.
func addedNotAwaited(on caspaxostest.Base) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		return messages(on, noFloor(), func(w *wrapped, to process.ID, m caspaxos.Message) caspaxos.Message {
			a, ok := m.(caspaxos.Advance)
			if !ok || to == w.self || slices.Contains(s.Initial.Proposers, to) {
				return m
			}
			w.posed = append(w.posed, message{to, caspaxos.Advanced{Number: a.Number}})
			return nil
		})(h, o, s)
	}
}

// StaleEdit applies an edit to the configuration that the process knows, and puts the result in the place of
// the one that was decided last.
func StaleEdit(on caspaxostest.Base) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		return staleEdit{on(seasons.Paxos())(h, o, s)}
	}
}

type staleEdit struct{ caspaxostest.Part }

func (p staleEdit) Edit(e caspaxos.Edit, done func(caspaxos.Status)) caspaxos.Status {
	c := p.Configuration()
	target := c.Target
	if len(target) == 0 {
		target = c.Acceptors()
	}
	target = slices.Concat(target, e.Add)
	slices.Sort(target)
	return p.Reconfigure(slices.DeleteFunc(slices.Compact(target), func(q process.ID) bool {
		return slices.Contains(e.Remove, q)
	}), done)
}

// keepsWhileAway hides from a proposer that it was none for a while.
func keepsWhileAway(on caspaxostest.Base) caspaxostest.Factory {
	return told(on, func(_ *wrapped, c *caspaxos.Configuration) { c.Newcomers = nil })
}

// neverAsks does not ask whether the process has become a proposer.
func neverAsks(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, nil, func(w *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
		if _, ok := m.(caspaxos.Behind); ok && !slices.Contains(w.Configuration().Proposers, w.self) {
			return nil
		}
		return m
	})
}

// keepsTombstones does not ask a proposer to collect the tombstones of a copy.
func keepsTombstones(on caspaxostest.Base) caspaxostest.Factory {
	return withheld[caspaxos.Collect](on)
}
