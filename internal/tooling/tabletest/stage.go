package tabletest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/conformance"
	"paxon/process"
	"paxon/seasons/table"
)

// Marks counts the events without which a check shows little.
type Marks struct {
	Drops   int // A process has dropped entries from its ring.
	Skips   int // An entry came after a gap.
	Revokes int // A process has taken entries back.
	Tears   int // A crash has left a torn write.
}

// stage takes steps in a world, and checks the properties. Processes are counted from 0.
type stage struct {
	world
	all     []process.ID
	size    int
	change  Change
	sockets []socket
	// arrive chooses how far a reader's view of a row advances: from 0, not at all, to n − 1.
	arrive func(reader, owner, n int) int
	// tear returns the first half of a write.
	tear func(write Store) Store
	// awaited is the argument of table.New. With awaitsAll it is always true.
	awaited   func(p process.ID) bool
	awaitsAll bool

	stores  []Store // Of the step under way.
	stops   []int
	marks   Marks
	failure *conformance.Failure
}

// open starts all processes on empty rows.
func (s *stage) open(processes int) {
	s.logs, s.sockets = make([]table.Log, processes), make([]socket, processes)
	s.stored = make([][]Store, processes)
	s.views = slices.Repeat([]view{{area: string(make([]byte, s.size))}}, processes*processes)
	for p := range processes {
		s.all = append(s.all, process.ID(p+1))
	}
	for p := range processes {
		s.restart(p)
	}
}

func (s *stage) fail(property, format string, args ...any) {
	if s.failure == nil {
		s.failure = &conformance.Failure{Property: property, Detail: fmt.Sprintf(format, args...)}
	}
}

// plug begins a step of a process.
func (s *stage) plug(p int) *table.Log {
	if s.stores, s.sockets[p].Rows = nil, (port{s, p}); s.change.Loads != nil {
		s.sockets[p].Rows = s.change.Loads(port{s, p})
	}
	return &s.logs[p]
}

func (s *stage) restart(p int) {
	*s.plug(p) = *table.New(&s.sockets[p], s.awaited)
}

// step calls the log of a process, and returns the stores of the call. They have no effect before commit.
func (s *stage) step(p int, call func(l *table.Log)) (stores []Store) {
	call(s.plug(p))
	if s.change.Stores != nil {
		s.stores = s.change.Stores(s.stores)
	}
	for _, store := range s.stores {
		if store.Bytes != "" {
			half := s.tear(store)
			half.torn = true
			stores = append(stores, half)
		}
		stores = append(stores, store)
	}
	return stores
}

// appending is the call that appends payloads.
func (s *stage) appending(payloads ...[]byte) func(l *table.Log) {
	return func(l *table.Log) {
		at := l.Held()
		for _, payload := range payloads[:l.Append(payloads...)] {
			e := entry{at, string(payload)}
			s.appended, at = with(s.appended, e), e.end()
		}
	}
}

// commit applies stores to the row of a process. The others see them later.
func (s *stage) commit(p int, stores []Store) {
	own := s.view(p, p)
	for _, store := range stores {
		if store.Bytes == "" {
			s.counted(p, store, own.counters[store.Counter])
		}
		s.stored[p] = append(s.stored[p], store)
		own.land(s.stored[p])
	}
}

// crash ends a step after some of its stores, and restarts the process.
func (s *stage) crash(p int, kept []Store) {
	if len(kept) > 0 && kept[len(kept)-1].torn {
		s.marks.Tears++
	}
	s.commit(p, kept)
	s.restart(p)
}

// counted checks TB3 and TB4 for the store of a counter.
func (s *stage) counted(p int, store Store, before uint64) {
	if store.Value < before {
		s.fail(Growth, "%v stores %v after %d", s.all[p], store, before)
	}
	if store.Sets(table.Revoked) {
		s.marks.Revokes++
	}
	if !store.Sets(table.First) {
		return
	}
	s.marks.Drops++
	released := 0
	for q := range s.logs {
		if s.view(q, q).counters[table.Released] > store.Value {
			released++
		}
	}
	if released < process.Majority(len(s.all)) || s.awaitsAll && released < len(s.all) {
		s.fail(Kept, "%v stores %v, and %d processes have released more", s.all[p], store, released)
	}
}

// next lets a process read one entry, and checks TB1, TB2 and TB4 for it.
func (s *stage) next(p int) bool {
	l := s.plug(p)
	before := l.Cursor()
	got, ok := l.Next()
	if err := l.Err(); err != nil {
		s.fail(Validity, "%v: %v", s.all[p], err)
	}
	if !ok {
		return false
	}
	e := entry{got.At, string(got.Payload)}
	if got.Missed > 0 {
		s.marks.Skips++
	}
	if e.at != before+table.Position(got.Missed) || got.Missed > 0 && s.awaitsAll {
		s.fail(Kept, "%v reads at %d after %d, and has missed %d bytes", s.all[p], e.at, before, got.Missed)
	}
	if _, found := slices.BinarySearchFunc(s.appended, e, compareEntries); !found {
		s.fail(Validity, "%v reads %q at %d, which no leader has appended there", s.all[p], e.payload, e.at)
	}
	if i, found := slices.BinarySearchFunc(s.read, e, compareEntries); !found {
		for _, other := range s.read[max(i-1, 0):min(i+1, len(s.read))] {
			if other.at < e.end() && e.at < other.end() {
				s.fail(Order, "%v reads %q at %d, and %q was read at %d",
					s.all[p], e.payload, e.at, other.payload, other.at)
			}
		}
		s.read = with(s.read, e)
	}
	return true
}

// release lets a process release all that it has read.
func (s *stage) release(p int) {
	s.commit(p, s.step(p, func(l *table.Log) { l.Release(l.Cursor()) }))
}

// finish ends a step without a crash. The process then reads all that is decided.
func (s *stage) finish(p int, stores []Store, releases bool) {
	for s.commit(p, stores); s.next(p); {
	}
	if releases {
		s.release(p)
	}
}

// flush lets all stores of a process arrive.
func (s *stage) flush(owner int) {
	for reader := range s.logs {
		s.view(reader, owner).land(s.stored[owner])
	}
}

func describe(stores []Store) string {
	var all []string
	for _, s := range stores {
		all = append(all, s.String())
	}
	return cmp.Or(strings.Join(all, ", "), "nothing")
}
