package sim

import (
	"maps"
	"slices"
	"time"

	"paxon/internal/tooling/strict"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Store is the simulated stable storage of a process. Records become durable some time after Put, in order.
// A crash erases those that are not durable yet, except some that the driver lets survive.
// A stored record shares no slice with the part, except values and signatures, which never change.
type Store struct {
	host    *Host
	durable []map[uint64]process.Record // By space.
	pending []operation
	last    time.Duration // When the last pending operation will be durable.
}

// operation is a Put, or with a nil record a Forget of what is below key.
type operation struct {
	space  process.Space
	key    uint64
	record process.Record
	since  time.Duration
}

// hanging is how long a Put may take before its disk counts as one that hangs.
const hanging = 50 * time.Millisecond

// Put is process.Store.
func (s *Store) Put(space process.Space, key uint64, original process.Record, done func()) {
	w := s.host.world
	record := strict.Copy(original)
	s.pending = append(s.pending, operation{space, key, record, w.now})
	w.Trace.record(w.now, "put", s.host.id, key, record)
	took := w.driver.Disk(s.host.id)
	if w.Marks != nil && took > hanging && s.host.leader == s.host.id {
		w.Marks.Make(StalledLeading)
	}
	s.last = max(s.last, w.now+took)
	if w.aim != nil {
		w.aim.stored(s.host.id, record, s.last-w.now)
	}
	s.host.later(s.last-w.now, func() {
		for s.commit().record == nil { // A Forget goes with the Put that follows it.
		}
		w.Trace.record(w.now, "durable", s.host.id, key, record)
		if _, ok := record.(tob.Checkpoint); ok {
			w.Marks.Make(Checkpointed)
		}
		if done != nil {
			done()
		}
	})
	w.events.agenda.disk(Fsync, 0, record)
}

// Forget is process.Store.
func (s *Store) Forget(space process.Space, below uint64) {
	s.pending = append(s.pending, operation{space, below, nil, s.host.world.now})
}

// Stored is process.Store. See World.Strict for a call after the start.
func (s *Store) Stored(space process.Space, yield func(key uint64, record process.Record) bool) {
	if s.host.world.Strict && s.host.handling {
		panic("sim: " + strict.LateStored(s.host.id))
	}
	if int(space) >= len(s.durable) {
		return
	}
	records := s.durable[space]
	for _, key := range slices.Sorted(maps.Keys(records)) {
		if !yield(key, strict.Copy(records[key])) {
			return
		}
	}
}

// Entry is a record in a Store. An entry in flight without a record forgets the keys below its own.
type Entry struct {
	Space  process.Space
	Key    uint64
	Record process.Record
}

// Entries lists the durable records by space and key, and the operations in flight, the oldest first.
// The caller must not change the records.
func (s *Store) Entries() (durable, inFlight []Entry) {
	for space, records := range s.durable {
		for _, key := range slices.Sorted(maps.Keys(records)) {
			durable = append(durable, Entry{process.Space(space), key, records[key]})
		}
	}
	for _, o := range s.pending {
		inFlight = append(inFlight, Entry{o.space, o.key, o.record})
	}
	return durable, inFlight
}

// Healthy says whether no Put has been in flight for longer than the limit.
func (s *Store) Healthy(limit time.Duration) bool {
	for _, o := range s.pending {
		if o.record != nil {
			return s.host.world.now-o.since <= limit
		}
	}
	return true
}

// puts is how many records are in flight.
func (s *Store) puts() (n int) {
	for _, o := range s.pending {
		if o.record != nil {
			n++
		}
	}
	return n
}

// commit makes the oldest pending operation durable.
func (s *Store) commit() operation {
	o := s.pending[0]
	s.pending = slices.Delete(s.pending, 0, 1)
	for len(s.durable) <= int(o.space) {
		s.durable = append(s.durable, map[uint64]process.Record{})
	}
	records := s.durable[o.space]
	if o.record != nil {
		records[o.key] = o.record
	} else {
		maps.DeleteFunc(records, func(key uint64, _ process.Record) bool { return key < o.key })
	}
	return o
}

func (s *Store) crash() {
	survived := s.host.world.driver.Survives(s.host.id, len(s.pending))
	s.markCrash(survived)
	for range survived {
		s.commit()
	}
	s.pending, s.last = s.pending[:0], 0
}

// History is the simulated history of a process (tob.History). A crash erases batches from its end that
// were not fsynced, except some that the driver lets survive.
type History struct {
	host    *Host
	first   register.Instance
	batches []register.Value
	forced  int      // Of batches, from the first.
	before  *History // A crash may bring it back, because Begin is not durable yet.
}

// Bounds is tob.History.
func (h *History) Bounds() (first, next register.Instance) {
	return h.first, h.first + register.Instance(len(h.batches))
}

// Append is tob.History.
func (h *History) Append(batch register.Value) { h.batches = append(h.batches, batch) }

// Force is tob.History.
func (h *History) Force(done func()) {
	_, next := h.Bounds()
	h.host.later(h.host.world.driver.Disk(h.host.id), func() {
		for o := h; o != nil; o = o.before {
			if next >= o.first {
				o.forced, o.before = max(o.forced, int(next-o.first)), nil
			}
		}
		done()
	})
	h.host.world.events.agenda.disk(HistoryAccess, 0, nil)
}

// Read is tob.History.
func (h *History) Read(
	from register.Instance, maxBytes int, done func(batches []register.Value),
) {
	h.host.later(h.host.world.driver.Disk(h.host.id), func() { done(h.read(from, maxBytes)) })
	h.host.world.events.agenda.disk(HistoryAccess, 0, nil)
}

func (h *History) read(from register.Instance, maxBytes int) []register.Value {
	first, next := h.Bounds()
	if from < first || from >= next {
		return nil
	}
	return Fitting(h.batches[from-first:], maxBytes)
}

// Fitting is the batches that a tob.History reads: as many as fit into maxBytes, but at least one.
func Fitting(batches []register.Value, maxBytes int) []register.Value {
	n, size := 1, len(batches[0])
	for n < len(batches) && size+len(batches[n]) <= maxBytes {
		size += len(batches[n])
		n++
	}
	return slices.Clone(batches[:n])
}

// Stored is tob.History.
func (h *History) Stored(
	from register.Instance, yield func(l register.Instance, batch register.Value) bool,
) {
	for i, batch := range h.batches {
		if l := h.first + register.Instance(i); l >= from && !yield(l, batch) {
			return
		}
	}
}

// Truncate is tob.History.
func (h *History) Truncate(below register.Instance) {
	first, next := h.Bounds()
	if below = min(below, next); below > first {
		n := int(below - first)
		h.host.world.Marks.Make(Truncated)
		h.batches, h.first, h.forced = h.batches[n:], below, max(0, h.forced-n)
	}
}

// Begin is tob.Beginner.
func (h *History) Begin(next register.Instance) {
	before := *h
	*h = History{host: h.host, first: next, before: &before}
}

func (h *History) crash() {
	for h.before != nil && h.host.world.driver.Survives(h.host.id, 1) == 0 {
		h.host.world.machine.make(BeginLost)
		*h = *h.before
	}
	h.before = nil
	unforced := len(h.batches) - h.forced
	kept := h.forced + h.host.world.driver.Survives(h.host.id, unforced)
	h.batches = slices.Clip(h.batches[:kept])
	h.forced = kept
}
