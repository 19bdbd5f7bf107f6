package seasons

import (
	"slices"

	"paxon/internal/fixedrand"
	"paxon/omega"
	"paxon/process"
)

// trust is where Host.Suspects finds the trust list of Ω.
type trust struct{ list omega.Sourced }

// follow takes the trust list of a detector, if it shows one. Inner detectors come first, so the outermost
// list counts, and a wrapper that hides its list leaves the one below it.
func (t *trust) follow(o omega.Part) {
	if list, shows := o.(omega.Sourced); shows {
		t.list = list
	}
}

// suspects is Host.Suspects.
func (t *trust) suspects(p process.ID) bool {
	switch list := t.list.(type) {
	case nil:
		return false
	case interface{ Suspects(p process.ID) bool }:
		return list.Suspects(p) // Sources would allocate.
	}
	return !slices.Contains(t.list.Sources(), p)
}

// fixedRand is Host.Rand for a host without one. A suite may give no links either.
func fixedRand(h Host) process.Rand {
	var self process.ID
	if h.Net != nil {
		self = h.Net.Self()
	}
	return fixedrand.New(self, h.Incarnation)
}
