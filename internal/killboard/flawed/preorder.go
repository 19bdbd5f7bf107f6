package flawed

import (
	"slices"

	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// ofPreorders has a tob.Preorder without a judge of its own.
func ofPreorders() []Composition {
	v := onBroadcast(seasons.Paxos(), func(_ *seasons.Host, parts *tob.Parts) { parts.Preorder = &selfish{} })
	v.Preordered, v.Conflict = true, func(_, _ []byte) bool { return true }
	return []Composition{{
		Flaw: flaw("stable-at-once", "a process makes its own messages stable without asking another", "",
			[]string{sim.StableOrder}),
		Variant: v, Seeds: 5,
	}}
}

// selfish learns the messages of its own process. The leader's positions hide that from TO4.
type selfish struct{ own []tob.Broadcast }

func (s *selfish) Learned(register.Instance) []tob.Broadcast { return s.own }

func (s *selfish) Plan(e tob.Epoch, _ bool) tob.Plan {
	s.own = slices.Collect(e.Own(nil))
	return tob.Plan{Sealed: true}
}
