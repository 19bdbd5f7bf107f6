package proven

import (
	"cmp"
	"maps"
	"slices"

	"paxon/register"
)

// interval is the number of instances between two STABLEs of a process.
func (r *Registers) interval() register.Instance { return 2 * register.Instance(r.Window) }

// span is how many instances, from its checkpoint on, a process votes in. It bounds a VIEWCHANGE.
func (r *Registers) span() register.Instance { return 4 * r.interval() }

// lead is how many instances, from its checkpoint on, a leader begins. The checkpoints of others may be
// older.
func (r *Registers) lead() register.Instance { return r.span() - r.interval() }

// signIfDue sends a STABLE, once the delivered instances are durable.
func (r *Registers) signIfDue() {
	next := r.next
	if r.forcing || next < max(r.own().stable.Next, 1)+r.interval() {
		return
	}
	r.forcing = true
	r.Force(func() {
		m := Stable{next, Signed{r.self, r.Signer.Sign(StableStatement(next))}}
		r.forcing, r.own().stable = false, m
		r.sendOthers(m)
		r.collect()
		r.signIfDue()
	})
}

func (r *Registers) onStable(i int, m Stable) {
	p := &r.peers[i]
	if m.Next > max(p.stable.Next, r.standing.Checkpoint.Next()) && m.Signed.By == r.all[i] &&
		r.signs(m.Signed, StableStatement(m.Next)) {
		p.stable = m
		r.collect()
	}
}

// collect makes a checkpoint of the n − f highest STABLEs.
func (r *Registers) collect() {
	var c Checkpoint
	for _, p := range r.peers {
		c = append(c, p.stable)
	}
	slices.SortStableFunc(c, func(a, b Stable) int { return cmp.Compare(b.Next, a.Next) })
	c = c[:r.Quorum]
	slices.SortFunc(c, func(a, b Stable) int { return cmp.Compare(a.Signed.By, b.Signed.By) })
	if r.adopt(c) {
		r.resume()
	}
}

// adopt stores a sound checkpoint, if it is newer.
func (r *Registers) adopt(c Checkpoint) (newer bool) {
	if c.Next() <= r.standing.Checkpoint.Next() {
		return false
	}
	r.standing.Checkpoint = c
	r.storeStanding(nil)
	r.raiseFloor()
	return true
}

// raiseFloor drops the copies below the checkpoint. A process that is only a little behind keeps those that
// it has not delivered, and need not pull them.
func (r *Registers) raiseFloor() {
	c := r.standing.Checkpoint.Next()
	floor := max(min(c, r.next), c-min(c, r.span()))
	if floor <= r.floor {
		return
	}
	r.floor = floor
	r.Witness.Note(Drops{floor})
	maps.DeleteFunc(r.slots, func(l register.Instance, _ *slot) bool { return l < floor })
	r.Copies.Forget(uint64(floor))
}
