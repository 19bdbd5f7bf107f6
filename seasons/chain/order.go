package chain

import (
	"slices"

	"paxon/process"
)

// hop is the link between two neighbours of a route.
type hop struct{ from, to process.ID }

// order is the places of the followers, and what a proposer holds against their hops.
type order struct {
	demoted []process.ID // These end the chain, in this order.
	faults  []fault
}

// fault is a hop that has been late.
type fault struct {
	hop
	timely int // So many WRITEs have reached its receiver in time since.
}

// forgiving is how many timely WRITEs in a row end a fault.
const forgiving = 64

// place is 0 for a process that was never demoted.
func (o *order) place(q process.ID) int { return slices.Index(o.demoted, q) + 1 }

func (o *order) demote(q process.ID) { o.demoted = append(without(o.demoted, q), q) }

// note records that a hop is late, and reports whether that is news.
func (o *order) note(h hop) (news bool) {
	for i := range o.faults {
		if o.faults[i].to == h.to {
			o.faults[i].timely = 0
		}
	}
	if news = !o.knows(h); news {
		o.faults = append(o.faults, fault{hop: h})
	}
	return news
}

func (o *order) knows(h hop) bool {
	return slices.ContainsFunc(o.faults, func(f fault) bool { return f.hop == h })
}

func (o *order) forget(h hop) {
	o.faults = slices.DeleteFunc(o.faults, func(f fault) bool { return f.hop == h })
}

// credit hears that a WRITE has reached a process in time.
func (o *order) credit(q process.ID) {
	for i := range o.faults {
		if o.faults[i].to == q {
			o.faults[i].timely++
		}
	}
	o.faults = slices.DeleteFunc(o.faults, func(f fault) bool { return f.timely == forgiving })
}

// acquit gives their places back to the processes that were demoted for their hops to a culprit.
func (o *order) acquit(culprit process.ID) {
	for _, f := range o.faults {
		if f.to == culprit && !slices.ContainsFunc(o.faults, func(g fault) bool { return g.to == f.from }) {
			o.demoted = without(o.demoted, f.from)
		}
	}
}

// doubts reports whether the receiver of a hop has also been late with another sender.
func (o *order) doubts(h hop) bool {
	return slices.ContainsFunc(o.faults, func(f fault) bool { return f.to == h.to && f.from != h.from })
}

// without returns a copy of all that lacks some.
func without(all []process.ID, some ...process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(all), func(q process.ID) bool { return slices.Contains(some, q) })
}
