package queue

import (
	"errors"
	"fmt"
	"time"

	"paxon/kv"
	"paxon/kv/ordered/internal/items"
	"paxon/tob"
)

// provisional marks the version of an item that no replica has yet. The other bits are its change's number.
const provisional = 1 << 63

// starvation is how long a blind write may lose conflicts for the sake of a patch. It then sends its whole
// value, which needs no check. Rivals that take turns wait far less, unless a link is full.
const starvation = 500 * time.Millisecond

// Group is requests with common keys, which become one command. Its life is Load, Limit, Evaluate, End, and
// then Queue.Release. End may run concurrently with the methods of the queue.
type Group struct {
	// Late says after End that the replicas have refused the command for its deadline.
	Late bool
	// Untimed says before Evaluate that the replicas cannot read a deadline yet. Only a check then keeps a
	// late blind write from undoing later changes.
	Untimed bool

	requests []*Request
	slots    []*slot
	closed   bool      // Ready has returned it.
	made     time.Time // When Ready has returned it.
	starving bool      // One of its requests has lost conflicts for the time starvation.
	command  items.Command
	bytes    int // A bound of the command's size, and of the values that outcomes hold.
}

// slot is one key of a group.
type slot struct {
	items.Entry
	group *Group
}

func (s *slot) item() kv.Item {
	if s.Number > 0 {
		return s.After
	}
	return s.Before
}

// absorb takes over another group. The two have no common key, so their order does not matter.
func (g *Group) absorb(other *Group) {
	for _, s := range other.slots {
		s.group = g
	}
	g.slots, g.requests = append(g.slots, other.slots...), append(g.requests, other.requests...)
	other.slots, other.requests = nil, nil
}

// Load reads the items that the steps need. They may be stale: the replicas then reject the command.
func (g *Group) Load(state *items.State) {
	for _, s := range g.slots {
		s.Before = state.Get(s.Key)
	}
}

// Evaluate runs the steps in order, as many as fit into limit bytes, and appends their command.
func (g *Group) Evaluate(b []byte, limit int) []byte {
	full := false
	for _, r := range g.requests {
		if r.rank != 0 && (g.command.Rank == 0 || r.rank < g.command.Rank) {
			g.command.Rank = r.rank
		}
		slots := r.slots
		for r.reached = r.next; !full && r.reached < len(r.Steps); {
			step := r.Steps[r.reached]
			if full = !g.run(step, slots[:len(step.Keys)], &r.Outcomes[r.reached], limit); !full {
				r.reached, slots = r.reached+1, slots[len(step.Keys):]
			}
		}
	}
	b = g.command.Append(b)
	for _, s := range g.slots {
		if !s.Checked && !g.starving && s.Patchable() {
			s.Checked = true // A patch needs the old value.
		}
		if s.Checked || s.Number > 0 {
			b = s.Append(b)
		}
	}
	return b
}

// run adds a step to the command, or rejects it. It returns false if the step must wait for the next command.
func (g *Group) run(step kv.Step, slots []*slot, o *kv.Outcome, limit int) bool {
	n := len(slots)
	both := make([]kv.Item, 2*n)
	given, before := both[:n:n], both[n:]
	for i, s := range slots {
		if !step.Blind {
			given[i], before[i] = s.item(), s.item()
		}
	}
	var next []kv.Item
	if *o = (kv.Outcome{}); step.Change != nil {
		next, o.Result = step.Change(given)
	}
	if next != nil && len(next) != n {
		*o = kv.Outcome{Err: fmt.Errorf("a change of %d keys has returned %d items", n, len(next))}
		return true
	}
	size := 0
	for i, s := range slots {
		if size += items.EntryBytes + len(s.Key); i < len(next) && !before[i].Same(next[i]) {
			size += len(next[i].Value)
		}
	}
	switch limit -= items.HeadBytes; {
	case size > limit:
		*o = kv.Outcome{Err: &kv.TooLargeError{Size: size, Limit: limit}}
		return true
	case g.bytes+size > limit:
		return false
	}
	g.bytes += size
	for i, s := range slots {
		s.Checked = s.Checked || g.Untimed || !step.Blind && s.Number == 0
		if i < len(next) && !before[i].Same(next[i]) {
			g.write(s, next[i])
		}
	}
	for i, s := range slots {
		before[i] = s.item()
	}
	o.Items = before
	return true
}

func (g *Group) write(s *slot, next kv.Item) {
	g.command.Versions++
	s.Number, s.After = g.command.Versions, kv.Item{Version: provisional | g.command.Versions}
	if next.Exists {
		s.After.Exists, s.After.Value = true, next.Value
	}
}

// End takes the result of the command and its position, or the error why there is none. It ends the requests
// that are complete or have failed, and reports whether the command will be retried after a conflict.
func (g *Group) End(result []byte, at tob.Position, err error) (retried bool) {
	var base uint64
	if err == nil {
		base, err = items.Applied(result)
	}
	retried, g.Late = errors.Is(err, items.ErrConflict), errors.Is(err, items.ErrLate)
	for _, r := range g.requests {
		if retried && r.lost.IsZero() {
			r.lost = g.made
		}
		switch {
		case g.Late: // The request is sent again, if its own deadline allows.
		case retried && g.command.Rank != 0:
			r.rank = g.command.Rank
		case retried:
			r.rank = items.RankOf(at)
		case err != nil:
			r.End(err)
		default:
			r.commit(base)
		}
	}
	return retried
}

// commit gives the items of the applied steps their versions.
func (r *Request) commit(base uint64) {
	for _, o := range r.Outcomes[r.next:r.reached] {
		for i, item := range o.Items {
			if item.Version&provisional != 0 {
				o.Items[i].Version = base + item.Version&^provisional
			}
		}
	}
	r.next, r.rank, r.lost = r.reached, 0, time.Time{}
	if r.next == len(r.Steps) {
		r.End(nil)
	}
}

// Fail ends the requests that End has left for another command.
func (g *Group) Fail(err error) {
	for _, r := range g.requests {
		if !r.ended {
			r.End(err)
		}
	}
}
