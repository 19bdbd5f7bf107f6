package slots

import (
	"bytes"

	"paxon/process"
	"paxon/register"
)

// read is a request for the blocks of a key.
type read struct {
	done func(blocks []process.Block[register.Copy]) // Nil once it is cancelled.

	region  *region
	key     uint64
	before  []byte     // The row as the previous attempt has found it.
	spoiled process.ID // The owner of an extent that did not match its entry in that attempt, or 0.
}

func (q *read) cancel() { q.done = nil }

func (q *read) begin(r *region, key uint64) bool {
	q.region, q.key = r, key
	q.attempt()
	return true
}

// attempt reads the entries of all owners.
func (q *read) attempt() {
	r := q.region
	var row []byte
	if free := r.rows.Value; len(free) > 0 {
		row, r.rows.Value = free[len(free)-1], free[:len(free)-1]
	} else {
		row = make([]byte, r.layout.rowSize())
	}
	r.memory.Read(r.number, r.layout.row(q.key%r.layout.Slots), row, func() {
		if q.done != nil {
			q.see(row)
		}
		r.rows.Value = append(r.rows.Value, row)
	})
}

// see takes a row. Torn entries and spoiled extents count only if the row has not changed meanwhile.
func (q *read) see(row []byte) {
	r, stable := q.region, bytes.Equal(row, q.before)
	var blocks []process.Block[register.Copy]
	var fetches []fetch
	for owner, p := range r.owners {
		e, torn := r.layout.newest(row, owner, r.config.Checksum)
		switch {
		case torn > 0 && !stable:
			q.before, q.spoiled = bytes.Clone(row), 0
			q.attempt()
			return
		case torn > 1, e.key > q.key, stable && q.spoiled == p:
			if r.config.Overtaken != nil {
				r.config.Overtaken(q.key, p)
			}
			return
		case e.sequence == 0, e.key < q.key:
			continue
		}
		var value register.Value
		if length := e.extent.length + uint64(len(e.block.Value)); length > 0 {
			value = make(register.Value, length)
			copy(value[e.extent.length:], e.block.Value)
		}
		if e.extent.length > 0 {
			offset := r.layout.heap(owner) + e.extent.offset
			fetches = append(fetches, fetch{p, offset, value[:e.extent.length], e.sum})
		}
		e.block.Value = value
		blocks = append(blocks, process.Block[register.Copy]{Owner: p, Block: e.block})
	}
	if len(fetches) == 0 {
		q.done(blocks)
		return
	}
	q.before, q.spoiled = bytes.Clone(row), 0
	q.fetch(fetches, blocks)
}

// fetch is an extent that a read still needs.
type fetch struct {
	owner  process.ID
	offset uint64
	into   []byte
	sum    uint64
}

// fetch reads extents into the values of the blocks.
func (q *read) fetch(all []fetch, blocks []process.Block[register.Copy]) {
	r := q.region
	for i, f := range all {
		r.memory.Read(r.number, f.offset, f.into, func() {
			if q.done == nil {
				return
			}
			if r.config.Checksum(f.into) != f.sum {
				q.spoiled = f.owner
			}
			switch {
			case i < len(all)-1:
			case q.spoiled != 0:
				q.attempt()
			default:
				q.done(blocks)
			}
		})
	}
}
