package slots

import (
	"cmp"
	"slices"
)

// region is what a process knows of its own bytes in one region, and its requests that wait.
type region struct {
	*Slots
	number int

	known bool // The fields of this paragraph are as in the region, after all writes in flight.
	top   Top
	slots []slot // By number. Those beyond were never written.
	ring  ring

	permission uint64 // The highest that was seen, or passed to Revoke.
	last       *write // The last one that was passed to the memory.
	fresh      uint64 // Bytes of the ring that were written since the last Forget.
	waiting    []waiter
}

// slot is the entry of this process that counts in a slot.
type slot struct{ key, sequence uint64 }

// request is a read or a write.
type request interface {
	// begin passes the request to the memory. It returns false if the request must wait.
	begin(r *region, key uint64) bool
	cancel()
}

type waiter struct {
	key uint64
	request
}

// ask begins a request, or lets it wait. Requests for one key keep their order. Others may overtake them.
func (r *region) ask(key uint64, q request) (cancel func()) {
	if r.try(waiter{key, q}) {
		return q.cancel
	}
	return func() {
		q.cancel()
		if i := slices.Index(r.waiting, waiter{key, q}); i >= 0 {
			r.waiting = slices.Delete(r.waiting, i, i+1)
			r.resume()
		}
	}
}

func (r *region) try(w waiter) (begun bool) {
	behind := slices.ContainsFunc(r.waiting, func(o waiter) bool { return o.key == w.key })
	if !behind && w.begin(r, w.key) {
		return true
	}
	r.waiting = append(r.waiting, w)
	return false
}

func (r *region) resume() {
	waiting := r.waiting
	r.waiting = nil
	for _, w := range waiting {
		r.try(w)
	}
}

// retrieve reads the top of this process, and then all slots that it may have written.
func (r *region) retrieve() {
	r.known = false
	r.readTop(r.self, func(top uint64) {
		r.top.Key, r.slots, r.ring = top, nil, ring{size: r.layout.ringSize()}
		if top == 0 {
			r.retrieved()
			return
		}
		table := make([]byte, (min(top, r.layout.Slots-1)+1)*r.layout.rowSize())
		r.memory.Read(r.number, r.layout.row(0), table, func() {
			r.adopt(table)
			r.retrieved()
		})
	})
}

func (r *region) retrieved() {
	r.known = true
	r.resume()
}

// adopt takes the slots and the ring from a table. Extents of forgotten keys may overlap later ones, and a
// Forget may not have told of them yet. Of two that overlap, the one of the higher key is the later.
func (r *region) adopt(table []byte) {
	var all []taken
	for row := range slices.Chunk(table, int(r.layout.rowSize())) {
		e, _ := r.layout.newest(row, r.self, r.config.Checksum)
		r.slots = append(r.slots, slot{e.key, e.sequence})
		if e.extent.length > 0 && e.extent.offset < r.ring.size {
			all = append(all, taken{e.extent, e.key, e.sequence})
		}
	}
	slices.SortFunc(all, func(a, b taken) int { return cmp.Compare(b.key, a.key) })
	for _, t := range all {
		kept := r.ring.taken
		i, _ := slices.BinarySearchFunc(kept, t.offset, func(k taken, offset uint64) int {
			return cmp.Compare(k.offset+k.length, offset+1)
		})
		if i == len(kept) || t.offset+t.length <= kept[i].offset {
			r.ring.taken = slices.Insert(kept, i, t)
		}
	}
	if len(all) > 0 {
		r.ring.resume(all[0].offset + all[0].length)
	}
}

// live reports whether an extent has the value of a block that this process still needs.
func (r *region) live(t taken) bool {
	return t.key >= r.floor && r.slots[t.key%r.layout.Slots] == slot{t.key, t.sequence}
}
