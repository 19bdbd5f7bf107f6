package seasons

import (
	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
)

// innermost is where a process finds the parts that wrappers of Ω would hide.
type innermost struct {
	failover *failover.Part
	detector interface{ Arriving(from process.ID) }
}

// detector makes the Ω of Fig. 28, with the failover part around it if the configuration asks for that.
func detector(h Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks) omega.Part {
	if c.Failover == omega.ByTimeout {
		d := omega.New(net, h.Clock, h.Incarnation, c, hooks)
		Meet[innermost](h).detector = d
		return d
	}
	part := failover.New(net, h.Clock, h.Incarnation, c, hooks)
	*Meet[innermost](h) = innermost{part, part}
	return part
}

// Hint tells that another process may have crashed, such as when its connection ends. Any hint may be false.
// The host calls it after the last packet that has come from that process. Without failover it does nothing.
func (p *Process) Hint(of process.ID) {
	if p.failover != nil {
		p.failover.Hint(of)
	}
}

// Arriving tells that bytes of a packet have come from another process, and that the rest is still missing.
// Its heartbeats wait behind that packet, so the bytes end the doubt and prolong the time-out. The host calls
// it in the order of the packets. Among processes that lie, the bytes do not count for the leader.
func (p *Process) Arriving(from process.ID) {
	p.broadcast.Arriving(from)
	for _, part := range p.own.parts {
		part.arriving(from)
	}
	if p.detector != nil {
		p.detector.Arriving(from)
	}
}

// Resign makes this incarnation lead no more, and tells the others so. The host calls it before a planned
// stop. Without failover it does nothing.
func (p *Process) Resign() {
	if p.failover != nil {
		p.failover.Resign()
	}
}

// Relieved reports whether a process that has resigned may stop. Its successor has taken over, or there is
// none to wait for. The host must bound its wait, because the successor may have failed.
func (p *Process) Relieved() bool { return p.failover == nil || p.failover.Relieved() }

// WhyLeft is why a former leader leads no more, as far as this process knows.
func (p *Process) WhyLeft(former process.ID) omega.Cause {
	switch {
	case p.failover != nil:
		return p.failover.WhyLeft(former)
	case p.trust.suspects(former):
		return omega.TimedOut
	}
	return omega.Outranked
}
