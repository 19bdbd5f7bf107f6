package state

import (
	"paxon/process"
	"paxon/register"
)

// Floor is the number from which a restored cluster counts on. It is zero in any other cluster.
//
// The founders' clocks differ, so they agree on it through the history: each sends a ProposeFloor, and holds
// its commands back while the floor is open. The first proposal settles it. Among f liars, the median of the
// first 2f + 1 does, which lies between the proposals of two correct replicas.
type Floor struct {
	Number uint64 // While the floor is open, it is the highest number that the backup shows.
	Open   bool
}

// Restored returns the head with which a cluster begins on a backup that has this head.
func (h Head) Restored(next register.Instance) Head {
	h = h.Founding(next, 0)
	h.Floor, h.Proposals = Floor{Number: max(h.Floor.Number, h.Agreed.Term.Number), Open: true}, nil
	return h
}

// adoptFloor follows the adoption of the rest of a head.
func (a *Applier) adoptFloor(h Head) {
	if a.config.Plain {
		return // Plain messages carry no proposals.
	}
	a.floor, a.proposals = h.Floor, h.Proposals
	if h.Floor.Open { // A restore does not know the configuration of the program.
		a.agreed = a.agreed.atLeast(a.config.FirstVersion)
	}
}

// proposeFloor counts a proposal while the floor is open.
func (a *Applier) proposeFloor(from process.ID, number uint64) {
	reached := a.vote(&a.proposals, from, number)
	if a.config.Askers > 1 && len(a.proposals) < 2*a.config.Askers-1 {
		return
	}
	a.floor, a.proposals = Floor{Number: max(a.floor.Number, reached)}, nil
	a.sum++ // A build that skips the entry now differs from the others, and stops.
}

// AwaitsFloor reports whether the replica must hold its commands back, because the floor may be open.
func (a *Applier) AwaitsFloor() bool { return a.floor.Open || a.order == nil && a.config.FromBackup }
