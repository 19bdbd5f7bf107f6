package slots

import (
	"slices"

	"paxon/process"
)

// ring hands out the extents of a heap, one behind the other. So old values stay readable for long.
type ring struct {
	size, next uint64
	// taken has the extents from next to the end, and then those from the beginning to next.
	taken  []taken
	memory process.Derived[[]taken]
}

// taken is an extent, and the entry that it belongs to.
type taken struct {
	extent
	key, sequence uint64
}

// take finds room for t.length bytes. It passes over the extents that are live, and frees the others.
func (r *ring) take(t taken, live func(taken) bool) (offset uint64, ok bool) {
	for laps := 0; laps < 2; {
		end := r.size
		if len(r.taken) > 0 && r.taken[0].offset >= r.next {
			end = r.taken[0].offset
		}
		switch {
		case end-r.next >= t.length:
			t.offset = r.next
			r.pass(t)
			return t.offset, true
		case end == r.size:
			r.next, laps = 0, laps+1
		default:
			first := r.taken[0]
			if r.taken = r.taken[1:]; live(first) {
				r.pass(first)
			}
		}
	}
	return 0, false
}

func (r *ring) pass(t taken) {
	r.taken, r.next = process.Push(r.taken, &r.memory, t), t.offset+t.length
}

// resume finds the place to go on in a ring whose extents are in the order of their offsets. Peers may still
// need the values that this process has forgotten. So it takes a gap of half the ring, which no lap
// leaves. Without one it goes on behind the newest extent.
func (r *ring) resume(newest uint64) {
	r.next = newest
	var from uint64
	for _, t := range append(slices.Clip(r.taken), taken{offset: r.size}) {
		if t.offset-from >= r.size/2 {
			r.next = from
		}
		from = t.offset + t.length
	}
	if i := slices.IndexFunc(r.taken, func(t taken) bool { return t.offset >= r.next }); i > 0 {
		r.taken = slices.Concat(r.taken[i:], r.taken[:i])
	}
}
