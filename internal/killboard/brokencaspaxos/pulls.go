package brokencaspaxos

import (
	"math"
	"slices"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/seasons"
)

// pullsOnce tells a learner that has pulled everything that nothing has changed since.
func pullsOnce(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, each(func(_ *wrapped, m *caspaxos.Pull) {
		if m.Since > 0 {
			m.Since = math.MaxUint64
		}
	}), nil)
}

// pullsSinceLastPage goes on with the changes since the last page, not with those since the first one.
func pullsSinceLastPage(on caspaxostest.Base) caspaxostest.Factory {
	in := each(func(w *wrapped, m *caspaxos.Pull) {
		if m.Since > 0 {
			m.Since = w.told
		}
	})
	out := each(func(w *wrapped, m *caspaxos.Page) { w.told = m.Changes })
	return messages(on, in, out)
}

// momentsOutliveRestarts treats all pages of a copy as pages of one incarnation.
func momentsOutliveRestarts(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, each(func(_ *wrapped, m *caspaxos.Page) { m.Incarnation = 1 }), nil)
}

// neverFills does not compare its copies with those of other acceptors.
func neverFills(on caspaxostest.Base) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		o.Limits.Fill = 0
		return on(seasons.Paxos())(h, o, s)
	}
}

// fillsCollected takes the answer to any Fetch for that to the last one, even if a removal came between them.
func fillsCollected(on caspaxostest.Base) caspaxostest.Factory {
	in := each(func(w *wrapped, m *caspaxos.Page) {
		if slices.Contains(w.fetches, m.Number) {
			m.Number = slices.Max(w.fetches)
		}
	})
	out := each(func(w *wrapped, m *caspaxos.Fetch) { w.fetches = append(w.fetches, m.Number) })
	return messages(on, in, out)
}
