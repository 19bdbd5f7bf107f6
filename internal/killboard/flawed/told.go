package flawed

import (
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/told"
	"paxon/sim"
	"paxon/tob"
)

func ofTold() []Composition {
	return []Composition{{
		Flaw: flaw("tells-accepted", "an acceptor tells a reader its accepted value as the decision",
			"trap Q10", []string{sim.TotalOrder}),
		Variant: tellsAccepted(), Sound: "told", Seeds: 200,
	}, {
		Flaw: flaw("erased-answers-empty", "an acceptor answers for an erased copy as for a new one",
			"traps Q10 and Q14", safety()),
		Variant: erasedAnswersEmpty(), Sound: "told", Seeds: 200,
	}}
}

func tellsAccepted() seasons.Variant {
	v := compose(told.Season())
	v = onRegisters(v, func(h seasons.Host, r register.Array, _ registerNet) register.Array {
		a := seasons.Meet[rashTeller](h)
		a.Array = r
		return a
	})
	return onBroadcast(v, func(h *seasons.Host, p *tob.Parts) { seasons.Meet[rashTeller](*h).net = p.Net })
}

// rashTeller takes the value of its copy for the decision.
type rashTeller struct {
	register.Array
	net process.Net[tob.Message] // Nil without a broadcast.
}

func (a *rashTeller) Receive(from process.ID, m register.Message) bool {
	if read, ok := m.(register.Read); ok && a.net != nil {
		if v, accepted := a.Written(read.Instance, register.Round{Incarnation: 1}); accepted {
			a.net.Send(from, tob.Decision{Instance: read.Instance, Value: v})
		}
	}
	return a.Array.Receive(from, m)
}

func erasedAnswersEmpty() seasons.Variant {
	v := compose(told.Season())
	return onRegisters(v, func(_ seasons.Host, r register.Array, net registerNet) register.Array {
		return &blank{Array: r, net: net, hides: true}
	})
}
