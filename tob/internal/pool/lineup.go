package pool

import (
	"slices"

	"paxon/tob/frame"
)

// row is a client in the table.
type row struct {
	frame.ClientState
	place int // In its lineup.
}

// lineup has rows in the order in which they were pushed. It is no linked list, because a checkpoint reads
// all rows on the event loop. A list of 65,536 takes 12 ms for that, with one cache miss after the other.
type lineup struct {
	rows  []*row // Nil where one was removed. The first one is not nil.
	first int    // The place of rows[0].
	gaps  int
}

func (u *lineup) push(r *row) {
	r.place, u.rows = u.first+len(u.rows), append(u.rows, r)
}

func (u *lineup) moveToBack(r *row) {
	if u.rows[len(u.rows)-1] != r {
		u.remove(r)
		u.push(r)
	}
}

// remove closes the gaps once they are nearly half of all places. So a short lineup never has one, and the
// exhaustive search finds equal tables equal.
func (u *lineup) remove(r *row) {
	const short = 8
	u.rows[r.place-u.first] = nil
	if u.gaps++; 2*u.gaps+short > len(u.rows) {
		u.rows, u.first, u.gaps = slices.DeleteFunc(u.rows, func(r *row) bool { return r == nil }), 0, 0
		for i, r := range u.rows {
			r.place = i
		}
	}
	for len(u.rows) > 0 && u.rows[0] == nil {
		u.rows, u.first, u.gaps = u.rows[1:], u.first+1, u.gaps-1
	}
}

func (u *lineup) all(yield func(*row) bool) {
	for _, r := range u.rows {
		if r != nil && !yield(r) {
			return
		}
	}
}
