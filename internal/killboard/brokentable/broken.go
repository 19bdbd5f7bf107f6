package brokentable

import (
	"slices"

	"paxon/conformance"
	"paxon/internal/tooling/tabletest"
	"paxon/process"
	"paxon/seasons/table"
)

// Part is a broken log.
type Part struct {
	conformance.Flaw
	Change tabletest.Change
}

// Parts lists the broken logs.
func Parts() []Part {
	part := func(name, broken, source string, c tabletest.Change) Part {
		return Part{conformance.Flaw{
			Name: name, Broken: broken, Source: source,
			Properties: []string{tabletest.Order, tabletest.Validity},
		}, c}
	}
	return []Part{
		part("counter-first", "a counter is stored before the entries that it counts", "trap D5",
			before(func(s tabletest.Store) bool { return s.Bytes != "" }, table.Received)),
		part("votes-across-promise", "the promise of a row is not loaded again after its counters", "trap D6",
			once(table.Promised)),
		part("overwrites-first", "old entries are overwritten before the row gives them up", "trap D7",
			tabletest.Change{Stores: dropsLast}),
		part("copy-unchecked", "a copy of entries counts although their owner has dropped them", "trap D7",
			once(table.First)),
		part("revokes-all", "a follower takes back all undecided entries, and then copies them again",
			"trap D8", loads(func(r process.Rows) process.Rows { return &unequal{Rows: r} })),
		part("accepts-first", "a row votes in an epoch before it has the leader's log", "trap D9",
			before(func(tabletest.Store) bool { return true }, table.Accepted)),
		part("longest-wins", "a new leader takes the longest log, of whichever epoch", "",
			loads(func(r process.Rows) process.Rows { return ageless{r} })),
	}
}

func loads(wrap func(rows process.Rows) process.Rows) tabletest.Change {
	return tabletest.Change{Loads: wrap}
}

// before moves the store of a counter ahead of the first store of a kind.
func before(kind func(s tabletest.Store) bool, counter int) tabletest.Change {
	return tabletest.Change{Stores: func(stores []tabletest.Store) []tabletest.Store {
		from := slices.IndexFunc(stores, func(s tabletest.Store) bool { return s.Sets(counter) })
		if from < 0 {
			return stores
		}
		moved, to := stores[from], slices.IndexFunc(stores, kind)
		return slices.Insert(slices.Delete(stores, from, from+1), to, moved)
	}}
}

// dropsLast moves the writes of a step to its beginning.
func dropsLast(stores []tabletest.Store) []tabletest.Store {
	if slices.ContainsFunc(stores, func(s tabletest.Store) bool { return s.Sets(table.Revoked) }) {
		return stores // That would be a second flaw.
	}
	slices.SortStableFunc(stores, func(a, b tabletest.Store) int {
		return min(len(b.Bytes), 1) - min(len(a.Bytes), 1)
	})
	return stores
}

// once makes a step load a counter of each row only once.
func once(counter int) tabletest.Change {
	return loads(func(r process.Rows) process.Rows { return cached{r, counter, map[process.ID]uint64{}} })
}

type cached struct {
	process.Rows
	counter int
	loaded  map[process.ID]uint64
}

func (c cached) Load(p process.ID, counter int) uint64 {
	if counter != c.counter {
		return c.Rows.Load(p, counter)
	}
	if _, ok := c.loaded[p]; !ok {
		c.loaded[p] = c.Rows.Load(p, counter)
	}
	return c.loaded[p]
}

// unequal makes the own entries differ from all that the step has fetched.
type unequal struct {
	process.Rows
	fetched bool
}

func (u *unequal) Read(p process.ID, offset int, b []byte) {
	u.Rows.Read(p, offset, b)
	if p == u.Self() && u.fetched {
		b[0]++
	}
	u.fetched = u.fetched || p != u.Self()
}

// ageless shows a new leader all rows with the accepted epoch of its own.
type ageless struct{ process.Rows }

func (a ageless) Load(p process.ID, counter int) uint64 {
	epoch, accepted := a.Rows.Load(a.Self(), table.Promised), a.Rows.Load(a.Self(), table.Accepted)
	if counter == table.Accepted && accepted < epoch && a.All()[(epoch-1)%uint64(len(a.All()))] == a.Self() {
		return accepted
	}
	return a.Rows.Load(p, counter)
}
