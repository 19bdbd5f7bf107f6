package explore

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// LifeBounds are those of a search of Winter's second life. The window is 1.
type LifeBounds struct {
	BroadcastBounds
	// Revived begins the search after the last process has restarted, and instance 1 has decided the edit
	// that names it. Unaware is a process that has not delivered that instance, or 0.
	Revived bool
	Unaware process.ID
	// Fragile is the only process that may crash, or 0 for all.
	Fragile process.ID
}

// Lives is Broadcast with an edit that names the incarnations. The first call of p1 makes it lead and edit.
func Lives(v seasons.Variant, b LifeBounds) Model {
	m, last := Broadcast(v, b.BroadcastBounds), process.ID(b.Processes)
	m.Symmetric, m.Crashing = nil, -1 // Safety is owed however many processes crash.
	m.Build = func(h *Host) Part { return buildRestarting(h, v) }
	m.Candidates = slices.DeleteFunc(m.Candidates, func(p process.ID) bool { return b.Elections[p-1] == 0 })
	m.Cut = func(_, _ process.ID, body process.Message) bool {
		d, is := body.(tob.Decision)
		return is && uint64(d.Instance) == b.Instances // It would only end answers, as a loss does.
	}
	if b.Fragile != 0 {
		m.Fragile = []process.ID{b.Fragile}
	}
	if b.Revived {
		m.Prologue = []Act{
			{Process: last, Crash: true, Start: true},
			{Process: 1, Do: leadAndEdit, Lost: func(_, to process.ID, m process.Message) bool {
				_, decision := m.(tob.Decision)
				return decision && to == b.Unaware
			}},
		}
		for _, p := range slices.Compact([]process.ID{b.Unaware, b.Fragile}) {
			if p != 0 {
				m.Calls[p-1] = append([]Call{{"learn the configuration", learnIncarnations}}, m.Calls[p-1]...)
			}
		}
	} else {
		m.Calls[0] = append([]Call{{"lead, and edit", leadAndEdit}}, m.Calls[0]...)
	}
	m.Sometimes = []Mark{
		{"a restarted process acknowledges a write", func(o sim.Observation, _ bool) bool {
			_, is := o.Of.(sim.Noted)
			return is
		}},
		returns("an instance of the new configuration is decided", sim.ReturnPropose,
			func(o sim.Observation, _ bool) bool { return o.OK && o.Instance > 1 }),
	}
	return m
}

func leadAndEdit(h *Host) {
	h.leader = h.self
	h.trace.lead(h)
	t := h.part.(*broadcaster).tob //nolint:forcetypeassert // Built so.
	t.Launch()
	t.Receive(h.self, tob.Amend{Configuration: unchanged(h).Batch()})
}

// unchanged is the configuration that an edit without any change makes of the first.
func unchanged(h *Host) tob.Configuration {
	t := h.part.(*broadcaster).tob //nolint:forcetypeassert // Built so.
	return tob.Configuration{Epoch: 1, Members: h.all, Limits: t.Limits.Agreed()}
}

// learnIncarnations hands a process the decision of the prologue. It stands for a pull, which takes many more
// states.
func learnIncarnations(h *Host) {
	c := unchanged(h)
	c.Lives = []tob.Run{{Process: h.all[len(h.all)-1], Incarnation: 2}}
	h.part.Receive(1, tob.Decision{Instance: 1, Value: c.Batch()})
}

func buildRestarting(h *Host, v seasons.Variant) Part {
	host, c := hostOf(h, v), config(h, v)
	of := tob.Founding(h.self, tob.Homeless(h.all), host.Options.Limits)
	host.Configurations, c.Members = of, of.Members
	host.Heard = func(p process.ID) process.Incarnation {
		if p == h.self {
			return h.incarnation
		}
		return h.known[p]
	}
	own := v.BuildOwn(host, Links[process.Message](h))
	net := answering{linksOf[register.Message]{h}}
	copies := sim.WatchRegisters(v.Registers(host, net, c), h.self, h.Observe)
	array := sim.WatchConsensus(v.Consensus(host, copies, c), h.self, h.Observe)
	return &broadcaster{consensus: array, own: own, tob: sim.WatchTOB(v, host, tob.Parts{
		Net: Links[tob.Message](h), Incarnation: h.incarnation, Consensus: array, Leader: h,
		History: h.History(), Limits: host.Options.Limits, Configurations: of,
		Editing: tob.Editing{Incarnation: host.Heard},
	}, h.Observe)}
}

// answering is links that report each acknowledgement of a write by a restarted process.
type answering struct{ linksOf[register.Message] }

func (n answering) SSend(to process.ID, m register.Message) retransmit.Ticket {
	if _, acks := m.(register.AckWrite); acks && n.incarnation > 1 {
		sim.WatchFacts(n.self, n.Observe).Note(writesAfterRestart{})
	}
	return n.linksOf.SSend(to, m)
}

type writesAfterRestart struct{}

func (writesAfterRestart) Judge() process.Judge { return nil }
func (writesAfterRestart) String() string       { return "acknowledges a write after its restart" }
