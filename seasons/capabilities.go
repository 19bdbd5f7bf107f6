package seasons

import (
	"paxon/internal/fixedrand"
	"paxon/omega"
	"paxon/process"
)

// Lacks names the optional capabilities that the parts of this process do not have, each with its price.
// It also names each season whose part was not built. Hosts tell their user. It is empty for built-in parts.
func (p *Process) Lacks() []string { return p.lacks }

func (v Variant) lacks(p *Process) (all []string) {
	for _, w := range *p.unbuilt {
		all = append(all, w.String())
	}
	if _, shows := omega.Outermost[omega.Sourced](p.layers); !shows && v.Liars == nil {
		all = append(all, "Ω is no omega.Sourced, so no other part learns of a suspicion")
	}
	if _, hears := omega.Outermost[process.Listener](p.layers); !hears && v.Liars == nil && p.ordered {
		all = append(all, "Ω is no process.Listener, so it suspects a process whose link is full")
	}
	return all
}

// fixedRand is Host.Rand for a host without one. A suite may give no links either.
func fixedRand(h Host) process.Rand {
	var self process.ID
	if h.Net != nil {
		self = h.Net.Self()
	}
	return fixedrand.New(self, h.Incarnation)
}
