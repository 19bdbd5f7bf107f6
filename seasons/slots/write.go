package slots

import (
	"bytes"
	"encoding/binary"

	"paxon/register"
)

// write is a request to replace a block.
type write struct {
	block register.Copy
	epoch uint64
	done  func(permission uint64) // Nil once it is cancelled.

	buffer  [entrySize]byte
	encoded []byte // The entry, in the buffer.
	offset  uint64 // Of the entry.
}

func (w *write) cancel() { w.done = nil }

func (w *write) end(permission uint64) {
	if w.done != nil {
		w.done(permission)
	}
}

func (w *write) begin(r *region, key uint64) bool {
	if w.epoch != 0 && w.epoch < r.permission { // It could replace an own block of a higher epoch.
		r.memory.Revoke(r.number, w.epoch, w.end)
		return true
	}
	if !r.known {
		return false
	}
	outside, inline := split(w.block.Value)
	e, ok := r.place(key, uint64(len(outside)))
	if !ok || key-r.floor >= r.layout.Slots/2 || r.fresh >= r.ring.size/2 {
		r.crowded()
	}
	if !ok {
		return false
	}
	if r.top.Cover(key) {
		word := binary.LittleEndian.AppendUint64(nil, r.top.Key)
		r.memory.Write(r.number, r.layout.top(r.self), word, 0, nil)
	}
	if e.block, e.block.Value = w.block, inline; len(outside) > 0 {
		e.sum = r.config.Checksum(outside)
		r.memory.Write(r.number, r.layout.heap(r.self)+e.extent.offset, outside, w.epoch, nil)
	}
	r.last, w.encoded = w, e.encode(&w.buffer, r.config.Checksum)
	w.offset = r.layout.entry(key%r.layout.Slots, r.self, e.sequence)
	r.memory.Write(r.number, w.offset, w.encoded, w.epoch, func(permission uint64) {
		if r.permission = max(r.permission, permission); w.epoch != 0 && w.epoch < permission && r.known {
			r.verify()
		}
		w.end(permission)
	})
	return true
}

// place makes the next entry of a key, with an extent of a length. It fails if there is no room.
func (r *region) place(key, length uint64) (e entry, ok bool) {
	if key < r.floor || key-r.floor >= r.layout.Slots {
		return e, false
	}
	number := key % r.layout.Slots
	for uint64(len(r.slots)) <= number {
		r.slots = append(r.slots, slot{})
	}
	if r.slots[number].key > key { // The process has lost what it had forgotten, as with an older directory.
		return e, false
	}
	e = entry{key: key, sequence: r.slots[number].sequence + 1, extent: extent{length: length}}
	if length > 0 {
		switch e.extent.offset, ok = r.ring.take(taken{e.extent, key, e.sequence}, r.live); {
		case ok:
			r.fresh += length
		case key == r.floor:
			e.extent.offset = r.layout.spare(e.sequence)
		default:
			return e, false
		}
	}
	r.slots[number] = slot{key, e.sequence}
	return e, true
}

// verify finds out which late writes have landed. If the last one has, then all have.
func (r *region) verify() {
	r.known = false
	last, found := r.last, make([]byte, len(r.last.encoded))
	r.memory.Read(r.number, last.offset, found, func() {
		if bytes.Equal(found, last.encoded) {
			r.retrieved()
		} else {
			r.retrieve()
		}
	})
}
