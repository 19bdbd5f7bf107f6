package sim

import (
	"paxon/process"
	"paxon/seasons"
)

// electionOutput follows the leader election of one incarnation. An election has no indication, and its
// output may change while that of Ω does not. So the host asks it before and after each turn.
type electionOutput struct {
	of     *seasons.Process // It is nil unless a Monitor has built the process.
	traced process.ID       // The leader that the trace has named last, 0 for none.

	suspects func(p process.ID) bool // Its seasons.Host.Suspects.
}

// traceLeader writes an event "leader" if the output of the process's election has changed.
func (h *Host) traceLeader() {
	w := h.world
	traces := w.Trace != nil || w.skipping // The trace goes on after Session.Skip, from the output of then.
	if !traces || w.electsByHand || h.output.of == nil || !h.up {
		return
	}
	now := orZero(h.output.of.Leader())
	if now == h.output.traced {
		return
	}
	h.output.traced = now
	w.Trace.Event(w.now, TraceEvent{Event: "leader", Process: h.id, To: now})
}
