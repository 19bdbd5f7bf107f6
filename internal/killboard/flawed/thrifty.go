package flawed

import (
	"slices"
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/spare"
	"paxon/seasons/thrifty"
	"paxon/sim"
)

func ofThrifty() []Composition {
	return slices.Concat([]Composition{{
		Flaw: flaw("never-widens", "a thrifty proposer waits for its first quorum for ever",
			"trap Q9", []string{sim.Termination, sim.Agreement}),
		Variant: neverWidens(), Sound: "thrifty", Seeds: 100,
	}, {
		Flaw: flaw("refers-the-unasked", "an acceptor that was not asked gets a DECISION without the value",
			"trap Q9", []string{spare.UsableDecision}),
		Variant: spare.Watch(spare.Ask(seasons.Paxos(), spare.Policy{Enough: register.Config.Quorum})),
		Sound:   "thrifty", Seeds: 10,
	}}, ofTold(), ofHash())
}

// neverWidens gives season thrifty a clock that stands still, and an Ω that hides its trust list.
func neverWidens() seasons.Variant {
	v := seasons.Paxos()
	v.Omega = func(h seasons.Host, n process.Net[omega.Heartbeat], c omega.Config, k omega.Hooks) omega.Part {
		k.Built = nil
		return struct{ omega.Part }{omega.New(n, h.Clock, h.Incarnation, c, k)}
	}
	v = thrifty.Season().Apply(v)
	return beforeRegisters(v, func(h *seasons.Host, _ process.ID, _ *register.Config) {
		h.Clock = stillClock{}
	})
}

type stillClock struct{}

func (stillClock) After(time.Duration, func()) (cancel func()) { return func() {} }
