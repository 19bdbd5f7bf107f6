package sim

import (
	"fmt"

	"paxon/process"
	"paxon/seasons"
)

// stalled is fail for a run that has had time enough. A violation of TO1 or TO2 also says where the run is
// stuck. The trace gets no such hint, because links hold its hash.
func (m *Monitor) stalled(property, format string, args ...any) {
	first, last := m.violation, m.last
	m.fail(property, format, args...)
	switch {
	case property != Termination && property != Agreement:
	case m.violation != first:
		m.violation.Detail += m.stuck()
	case m.last != last:
		m.last.Detail += m.stuck()
	}
}

// stuck names the first obstacle to progress, and the parts to look at.
func (m *Monitor) stuck() (hint string) {
	var ahead, proposer process.ID
	next, relaxed := m.seen.broadcast.next, m.seen.relaxed
	for _, h := range m.world.hosts {
		if p, up := h.actor.(*seasons.Process); up && m.counts(h.id) {
			if m.keeps(h.id) && (ahead == 0 || next[h.id] > next[ahead]) {
				ahead = h.id
			}
			if p.TOB().Log().Proposals() > 0 {
				proposer = h.id
			}
		}
	}
	switch p, behind := m.behind(); {
	case ahead == 0, m.doubtLimits() != "": // The processes are unknown, or instances are still decided.
	case !m.led():
		m.demandLeader(func(_, format string, args ...any) {
			hint = "; " + fmt.Sprintf(format, args...) + ": look at the election and Ω"
		})
	case behind && next[p] < next[ahead]:
		hint = fmt.Sprintf("; %v is behind %v: look at Ω, which starts the catch-up (omega.Hooks.Heard), "+
			"and at retransmission", p, ahead)
	case relaxed.proposeless:
		hint = "; look at the part that calls tob.Log.Learn, and at retransmission"
	case proposer == 0:
		hint = "; no process proposes: look at the sequencer, and at retransmission, which forwards messages"
	case relaxed.roundless:
		hint = fmt.Sprintf("; a propose of %v hangs: look at consensus and retransmission", proposer)
	default:
		hint = fmt.Sprintf("; a propose of %v hangs or keeps aborting: look at the registers, consensus "+
			"and retransmission", proposer)
	}
	return hint
}
