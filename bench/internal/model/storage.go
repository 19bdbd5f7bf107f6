package model

import (
	"bytes"
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/sim"
)

// store is the log of a process.
type store struct {
	machine *machine
	records map[process.Space]map[uint64]process.Record
	put     group // In this iteration.
	waiting group // For the disk.
	syncing bool

	readRecords, readBytes int // That the parts have read of the log and the history.
}

// group is records that are written together.
type group struct {
	bytes int
	done  []func()
}

// recordHeader is about what the log adds to each record, in bytes.
const recordHeader = 16

// Put implements process.Store. Like the real log, it writes a value once for an instance.
func (s *store) Put(space process.Space, key uint64, record process.Record, done func()) {
	size := s.sizeOf(record)
	before, _ := s.records[space][key].(register.Copy)
	if now, is := record.(register.Copy); is && bytes.Equal(before.Value, now.Value) {
		size -= len(now.Value)
	}
	if s.records[space] == nil {
		s.records[space] = map[uint64]process.Record{}
	}
	s.records[space][key] = record
	s.add(size, done)
}

func (s *store) sizeOf(r process.Record) int {
	c := s.machine.cluster
	return recordHeader + c.size(c.records, retransmit.Packet{Body: r})
}

func (s *store) add(size int, done func()) {
	if s.put.bytes += size; done != nil {
		s.put.done = append(s.put.done, done)
	}
}

// Forget implements process.Store.
func (s *store) Forget(space process.Space, below uint64) {
	maps.DeleteFunc(s.records[space], func(key uint64, _ process.Record) bool { return key < below })
}

// Stored implements process.Store.
func (s *store) Stored(space process.Space, yield func(key uint64, record process.Record) bool) {
	for _, key := range slices.Sorted(maps.Keys(s.records[space])) {
		record := s.records[space][key]
		s.noteRead(s.sizeOf(record))
		if !yield(key, record) {
			return
		}
	}
}

func (s *store) noteRead(size int) {
	s.readRecords++
	s.readBytes += size
}

// write writes the records of the iteration. It reports whether there were some, and they are durable now.
func (s *store) write() bool {
	m, put := s.machine, s.put
	if put.bytes == 0 {
		return false
	}
	s.put = group{}
	m.charge(forBytes(m.costs.LogMB, put.bytes))
	if !m.cluster.config.Fsync {
		s.complete(put)
		return true
	}
	m.world.At(m.spent, func() {
		s.waiting = group{s.waiting.bytes + put.bytes, append(s.waiting.done, put.done...)}
		s.sync()
	})
	return false
}

// sync begins an fsync of all that waits, unless one runs.
func (s *store) sync() {
	m, all := s.machine, s.waiting
	if s.syncing || all.bytes == 0 {
		return
	}
	s.waiting, s.syncing = group{}, true
	takes := m.takes(m.costs.Fsync + forBytes(m.costs.FsyncMB, all.bytes))
	m.disk.book(m.Now(), takes)
	m.world.At(takes, func() {
		m.used.Fsyncs++
		m.post(func() { s.complete(all) })
		s.syncing = false
		s.sync()
	})
}

func (s *store) complete(g group) {
	s.machine.charge(s.machine.costs.Log)
	for _, done := range g.done {
		done()
	}
}

// prune now and then drops the batches that no process needs any more. They are in memory here.
func (m *machine) prune() {
	c := m.cluster
	if m.unpruned < c.config.Options.Limits.CheckpointBytes {
		return
	}
	below := m.parts.TOB().Next()
	for _, other := range c.machines {
		if other.keepsHistory() && !other.dead {
			below = min(below, other.parts.TOB().Next())
		}
	}
	m.parts.TOB().Drop(below)
	m.unpruned = 0
}

// history is that of the world. As on the real host, its batches are in the log already.
type history struct {
	*sim.History
	machine *machine
}

// Stored implements tob.History.
func (h history) Stored(from register.Instance, yield func(register.Instance, register.Value) bool) {
	h.History.Stored(from, func(l register.Instance, batch register.Value) bool {
		h.machine.store.noteRead(len(batch))
		return yield(l, batch)
	})
}

// Read implements tob.History.
func (h history) Read(from register.Instance, maxBytes int, done func(batches []register.Value)) {
	h.History.Read(from, maxBytes, func(batches []register.Value) {
		h.machine.post(func() { done(batches) })
	})
}

// Force implements tob.History.
func (h history) Force(done func()) {
	h.History.Force(func() {}) // It takes no time there.
	h.machine.store.add(recordHeader, done)
}
