package grant

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// registers is the array of one process.
type registers struct {
	register.Array // That of Summer, which polls, surveys and forgets. Its registers are not used.
	regions        Regions
	witness        process.Witness

	tenure    *tenure
	own       register.Round // The highest round of this incarnation. Its number is 0 at first.
	lostTo    register.Round // The highest round that has aborted an operation.
	instances map[register.Instance]*instance
	floor     register.Instance // All instances below are forgotten.
	next      register.Instance // All instances below are settled.
	highest   register.Instance
}

// tenure is the revocations of the round of the last operation.
type tenure struct {
	round  register.Round
	grants []granted // By region.
}

// granted is the first answer of a region that has given the permission to a tenure.
type granted struct {
	given bool
	top   register.Instance
}

// enter returns the tenure for an operation of round k.
func (r *registers) enter(k register.Round) *tenure {
	if r.tenure == nil || r.tenure.round != k {
		r.tenure, r.own = &tenure{k, make([]granted, r.regions.Count())}, r.own.Max(k)
		r.witness.Note(register.SuffixInvoked{From: 1, Round: k})
	}
	return r.tenure
}

// empty reports whether the revocations of round k amount to a read of instance l that has committed ⊥.
func (r *registers) empty(l register.Instance, k register.Round) bool {
	if r.tenure == nil || r.tenure.round != k {
		return false
	}
	unused := 0
	for _, g := range r.tenure.grants {
		if g.given && g.top < l {
			unused++
		}
	}
	if unused < r.majority() {
		return false
	}
	if r.witness != nil {
		r.witness(register.SuffixEmpty{Instance: l, Round: k})
	}
	return true
}

// ballot is the round for the next propose: the highest own one, unless it has lost.
func (r *registers) ballot() register.Round {
	k := r.own
	if k.Number == 0 || k.Less(r.lostTo) {
		k.Number = r.lostTo.Number + 1
	}
	return k
}

func (r *registers) majority() int { return process.Majority(r.regions.Count()) }

func (r *registers) At(l register.Instance) register.Register {
	if l < r.floor {
		panic(fmt.Sprintf("grant: instance %d is operated on, but all below %d are forgotten", l, r.floor))
	}
	i := r.instances[l]
	if i == nil {
		i = &instance{array: r, l: l}
		r.instances[l] = i
	}
	return i
}

// Written finds nothing: decisions carry their values.
func (r *registers) Written(register.Instance, register.Round) (register.Value, bool) {
	return nil, false
}

func (r *registers) Highest() register.Instance { return max(r.highest, r.Array.Highest()) }

func (r *registers) Settle(next register.Instance) {
	r.drop(next)
	r.Array.Settle(next)
}

func (r *registers) Forget(below register.Instance) {
	r.drop(below)
	r.floor = max(r.floor, below)
	r.Array.Forget(below)
}

// drop ends the operations in all instances below one.
func (r *registers) drop(below register.Instance) {
	for ; r.next < below && len(r.instances) > 0; r.next++ {
		if i := r.instances[r.next]; i != nil {
			i.Cancel()
			delete(r.instances, r.next)
		}
	}
	r.next = max(r.next, below)
}
