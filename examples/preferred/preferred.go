package preferred

import (
	"fmt"
	"slices"

	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

// Season makes the first process of the order lead that is up. The order has every process once.
func Season(order ...process.ID) seasons.Season {
	return seasons.Season{
		Name:     "preferred",
		Assumes:  "that no process crashes and recovers for ever",
		Excludes: []string{"spring"},
		Check: func(processes int) error {
			sorted := slices.Sorted(slices.Values(order))
			for i, p := range sorted {
				if p != process.ID(i+1) {
					sorted = nil
				}
			}
			if len(sorted) != processes {
				return fmt.Errorf("the order %v: expected each process of %d once", order, processes)
			}
			return nil
		},
		Apply: func(v seasons.Variant) seasons.Variant { return apply(v, order) },
	}
}

func apply(v seasons.Variant, order []process.ID) seasons.Variant {
	detector := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		return &election{
			Part: detector(h, net, c, hooks), order: order, self: net.Self(), suspects: h.Suspects,
			fit: map[process.ID]bool{},
		}
	}
	v.Leader = func(_ seasons.Host, o omega.Part) leader.Leader { return leader.New(o) }
	return v
}

// election is an Ω that trusts processes by its own order. The leader is the process that Ω trusts
// (Fig. 7).
type election struct {
	omega.Part
	order []process.ID
	self  process.ID
	// suspects is the verdict of the embedded Ω. A time-out of this type's own would also end while a
	// heartbeat waits behind a long message, and no leader would last on a full link.
	suspects func(p process.ID) bool
	fit      map[process.ID]bool
}

// Receive notes whether a process is fit to lead: its disk works, and a majority hears it.
func (e *election) Receive(from process.ID, h omega.Heartbeat) {
	e.fit[from] = h.Fit
	e.Part.Receive(from, h)
}

// Trusted is the first process of the order that is up. This process counts as up.
func (e *election) Trusted() (process.ID, bool) {
	for _, p := range e.order {
		if p == e.self || e.fit[p] && !e.suspects(p) {
			return p, true
		}
	}
	return 0, false
}
