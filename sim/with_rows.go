package sim

import (
	"cmp"
	"fmt"
	"time"

	"paxon/process"
	"paxon/seasons/table"
	"paxon/tob"
)

// sharedRows is the medium of a variant that decides by a table of counters.
type sharedRows struct{ copies }

// equip makes the rings small, so that short runs go round them. A batch may exceed the limits by the header
// of a frame.
func (sharedRows) equip(w *World, l tob.Limits) { w.ring = table.RingFor(max(l.Batch, l.Payload) + 48) }

func (m sharedRows) check(variant string, s Schedule) error {
	if s.Level != LevelAll && s.Level != "" {
		return fmt.Errorf("level %s: expected %s, for %s has no registers", s.Level, LevelAll, variant)
	}
	return m.copies.check(variant, s)
}

// demand waives the marks of registers and of decisions. The log of a table has no holes either.
func (sharedRows) demand(d *demands) {
	d.waive(CopiesRetrieved, ReadRefused, WriteRefused, ReadFound, ReadAborted, WriteAborted,
		ProposeAborted, DecisionReference, NoOpDecided, PassedOver)
}

// defaultRing is the size of each ring in a world that sets none.
const defaultRing = 1 << 20

// row is a process's row of the table. Stores take effect at once, and the other processes notice them late.
// Package tabletest has the stores that are late or torn.
type row struct {
	counters [process.Counters]uint64
	ring     []byte // Nil before its first use.
	changed  func() // Of the present incarnation, or nil.
	ringing  bool   // A call of changed is on the calendar.
}

// hostRows implements process.WatchedRows.
type hostRows struct{ host *Host }

func (r hostRows) Self() process.ID  { return r.host.id }
func (r hostRows) All() []process.ID { return r.host.world.all }
func (r hostRows) Size() int         { return cmp.Or(r.host.world.ring, defaultRing) }

func (r hostRows) Watch(changed func()) { r.host.row.changed, r.host.row.ringing = changed, false }

func (r hostRows) Store(counter int, v uint64) {
	if !r.host.up {
		return // It has crashed within this turn.
	}
	r.host.row.counters[counter] = v
	w := r.host.world
	for _, h := range w.hosts {
		if row := &h.row; h != r.host && h.up && row.changed != nil && !row.ringing {
			row.ringing = true
			h.Clock().After(time.Duration(w.dice()*(7919+uint64(h.id))%2000)*time.Microsecond, func() {
				row.ringing = false
				row.changed()
			})
		}
	}
}

// dice varies without a choice of the driver, so schedules need not record it. A replay has fewer events than
// its run, and the same messages. Runs without failover count events, as the schedules of earlier formats do.
func (w *World) dice() uint64 {
	if w.failsOver {
		return w.messages
	}
	return w.steps
}

func (r hostRows) Load(p process.ID, counter int) uint64 {
	return r.host.world.Host(p).row.counters[counter]
}

func (r hostRows) Write(offset int, b []byte) {
	if r.host.up {
		copy(r.ringOf(r.host.id)[offset:], b)
	}
}

func (r hostRows) Read(p process.ID, offset int, b []byte) { copy(b, r.ringOf(p)[offset:]) }

func (r hostRows) ringOf(p process.ID) []byte {
	row := &r.host.world.Host(p).row
	if row.ring == nil {
		row.ring = make([]byte, r.Size())
	}
	return row.ring
}
