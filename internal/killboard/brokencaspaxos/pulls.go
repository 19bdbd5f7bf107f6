package brokencaspaxos

import (
	"math"
	"slices"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/process"
	"paxon/seasons"
)

// pullsOnce tells a learner that has pulled everything that nothing has changed since.
func pullsOnce(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
		if pull, ok := m.(caspaxos.Pull); ok && pull.Since > 0 {
			pull.Since = math.MaxUint64
			return pull
		}
		return m
	}, nil)
}

// pullsSinceLastPage goes on with the changes since the last page, not with those since the first one.
func pullsSinceLastPage(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(w *wrapped, m caspaxos.Message) caspaxos.Message {
		if pull, ok := m.(caspaxos.Pull); ok && pull.Since > 0 {
			pull.Since = w.told
			return pull
		}
		return m
	}, func(w *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
		if page, ok := m.(caspaxos.Page); ok {
			w.told = page.Changes
		}
		return m
	})
}

// momentsOutliveRestarts treats all pages of a copy as pages of one incarnation.
func momentsOutliveRestarts(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
		if page, ok := m.(caspaxos.Page); ok {
			page.Incarnation = 1
			return page
		}
		return m
	}, nil)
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
	return messages(on, func(w *wrapped, m caspaxos.Message) caspaxos.Message {
		if page, ok := m.(caspaxos.Page); ok && slices.Contains(w.fetches, page.Number) {
			page.Number = slices.Max(w.fetches)
			return page
		}
		return m
	}, func(w *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
		if fetch, ok := m.(caspaxos.Fetch); ok {
			w.fetches = append(w.fetches, fetch.Number)
		}
		return m
	})
}
