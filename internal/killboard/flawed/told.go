package flawed

import (
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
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
	v = onRegisters(v, func(h seasons.Host, r register.Array, _ register.Config) register.Array {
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
	sound := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		return &erasedCopies{Array: sound(h, net, c), net: net}
	}
	return v
}

// erasedCopies acknowledges all requests for forgotten instances.
type erasedCopies struct {
	register.Array
	net   process.Net[register.Message]
	floor register.Instance
}

func (a *erasedCopies) Forget(below register.Instance) {
	a.floor = below
	a.Array.Forget(below)
}

func (a *erasedCopies) Receive(from process.ID, m register.Message) bool {
	if r, ok := m.(register.Read); ok && r.Instance < a.floor {
		a.net.Send(from, register.AckRead{Instance: r.Instance, Round: r.Round})
		return true
	}
	if w, ok := m.(register.Write); ok && w.Instance < a.floor {
		a.net.Send(from, register.AckWrite{Instance: w.Instance, Round: w.Round})
		return true
	}
	return a.Array.Receive(from, m)
}
