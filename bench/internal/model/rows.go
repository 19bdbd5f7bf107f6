package model

import (
	"paxon/process"
	"paxon/seasons/table"
)

// row is a process's row of a table in shared memory. The others notice a store one hop later. The rows of
// the world would not do, because they are late on purpose.
type row struct {
	machine  *machine
	counters [process.Counters]uint64
	ring     []byte // Nil before its first use.
	changed  func()
	ringing  bool // A call of changed is under way.
}

// Self and the other methods implement process.WatchedRows.
func (r *row) Self() process.ID { return r.machine.id }

func (r *row) All() []process.ID    { return r.machine.All() }
func (r *row) Watch(changed func()) { r.changed = changed }

func (r *row) Size() int {
	const frame = 128 // More than a message has besides its payload.
	limits := r.machine.cluster.config.Options.Limits
	return table.RingFor(max(limits.Batch, limits.Payload) + frame)
}

func (r *row) Store(counter int, v uint64) {
	m := r.machine
	r.counters[counter] = v
	for _, other := range m.cluster.machines {
		if to := &other.row; to != r && to.changed != nil && !to.ringing {
			to.ringing = true
			other.After(m.spent+m.costs.Hop, func() {
				to.ringing = false
				to.changed()
			})
		}
	}
}

func (r *row) Load(p process.ID, counter int) uint64 { return r.of(p).counters[counter] }

func (r *row) Write(offset int, b []byte) { r.transfer(r.area()[offset:], b) }

func (r *row) Read(p process.ID, offset int, b []byte) { r.transfer(b, r.of(p).area()[offset:]) }

func (r *row) transfer(to, from []byte) {
	r.machine.charge(forBytes(r.machine.costs.PacketMB, copy(to, from)))
}

func (r *row) of(p process.ID) *row { return &r.machine.cluster.machines[p-1].row }

func (r *row) area() []byte {
	if r.ring == nil {
		r.ring = make([]byte, r.Size())
	}
	return r.ring
}
