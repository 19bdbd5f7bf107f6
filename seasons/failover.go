package seasons

import (
	"slices"

	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
)

// This file connects Ω with its host and the other parts, through any wrappers.

type omegaConstructor = func(Host, process.Net[omega.Heartbeat], omega.Config, omega.Hooks) omega.Part

// detector makes the Ω of Fig. 28, with the failover part around it if the configuration asks for that.
func detector(h Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks) omega.Part {
	if h.place != nil { // A wrapper may have made hooks of its own.
		hooks.Built = Meet[omega.Layers](h).Add
	}
	if c.Failover == omega.ByTimeout {
		return omega.New(net, h.Clock, h.Incarnation, c, hooks)
	}
	return failover.New(net, h.Clock, h.Incarnation, c, hooks)
}

// layered makes a constructor tell the host of its result, which a later wrapper would hide.
func layered(build omegaConstructor) omegaConstructor {
	return func(h Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks) omega.Part {
		if h.place != nil || hooks.Built == nil {
			hooks.Built = Meet[omega.Layers](h).Add
		}
		o := build(h, net, c, hooks)
		hooks.Built(o)
		return o
	}
}

// TrustList returns that of a detector, or else that of the outermost layer below it that shows one. It is
// nil if none does.
func (h Host) TrustList(o omega.Part) omega.Sourced {
	list, shows := o.(omega.Sourced)
	if !shows {
		list, _ = omega.Outermost[omega.Sourced](Meet[omega.Layers](h))
	}
	return list
}

// suspects is Host.Suspects.
func suspects(layers *omega.Layers, p process.ID) bool {
	list, shows := omega.Outermost[omega.Sourced](layers)
	if quick, is := list.(interface{ Suspects(p process.ID) bool }); is {
		return quick.Suspects(p) // Sources would allocate.
	}
	return shows && !slices.Contains(list.Sources(), p)
}

// voting is the links of an Ω whose outputs are votes. A heartbeat tells the output of the outermost layer.
type voting struct {
	process.Net[omega.Heartbeat]
	of *Process
}

func (n voting) Send(to process.ID, h omega.Heartbeat) {
	if n.of.omega != nil {
		h.Trusts = 0
		if p, ok := n.of.omega.Trusted(); ok {
			h.Trusts = p
		}
	}
	n.Net.Send(to, h)
}

// Hint tells that another process may have crashed, such as when its connection ends. Any hint may be false.
// The host calls it after the last packet that has come from that process. See omega.Hinted.
func (p *Process) Hint(of process.ID) { p.layers.Hint(of) }

// Arriving tells that bytes of a packet have come from another process, and that the rest is still missing.
// Its heartbeats wait behind that packet, so the bytes end the doubt and prolong the time-out. The host calls
// it in the order of the packets. Among processes that lie, the bytes do not count for the leader.
func (p *Process) Arriving(from process.ID) {
	p.broadcast.Arriving(from)
	for _, part := range p.own.parts {
		part.arriving(from)
	}
	p.layers.Arriving(from)
}

// Resign makes this incarnation lead no more, and tells the others so. The host calls it before a planned
// stop. See omega.Resigner.
func (p *Process) Resign() { p.layers.Resign() }

// Relieved reports whether a process that has resigned may stop. Its successor has taken over, or there is
// none to wait for. The host must bound its wait, because the successor may have failed.
func (p *Process) Relieved() bool { return p.layers.Relieved() }

// WhyLeft is why a former leader leads no more, as far as this process knows.
func (p *Process) WhyLeft(former process.ID) omega.Cause {
	if layer, explains := omega.Outermost[omega.Explainer](p.layers); explains {
		return layer.WhyLeft(former)
	}
	if suspects(p.layers, former) {
		return omega.TimedOut
	}
	return omega.Outranked
}
