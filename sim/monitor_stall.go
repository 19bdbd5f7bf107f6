package sim

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// stalled is fail for a run that has had time enough. A violation of TO1 or TO2 also says where the run is
// stuck, and one of BW2 what its advice costs. The trace gets no such hint, because links hold its hash.
func (m *Monitor) stalled(property, format string, args ...any) {
	first, last := m.violation, m.last
	m.fail(property, format, args...)
	v := m.violation
	if v == first {
		v = m.last
	}
	switch {
	case v == last:
	case property == Termination || property == Agreement:
		v.Detail += m.stuck()
	case property == Economy:
		v.Detail += "; that widens the simulated links, and so weakens the check of termination (TO1): " +
			"first rule out a livelock"
	}
}

// stuck names the first obstacle to progress, and the parts to look at.
func (m *Monitor) stuck() (hint string) {
	var ahead, proposer process.ID
	var highest register.Instance // That a process knows to have begun.
	next, relaxed := m.seen.broadcast.next, m.seen.relaxed
	for _, h := range m.world.hosts {
		if p, up := h.actor.(*seasons.Process); up && m.counts(h.id) {
			if m.keeps(h.id) && (ahead == 0 || next[h.id] > next[ahead]) {
				ahead = h.id
			}
			log := p.TOB().Log()
			highest = max(highest, log.Highest())
			if log.State(log.Next()) == tob.Proposing { // Later ones wait for it.
				proposer = h.id
			}
		}
	}
	delivered := ahead != 0 && int(next[ahead]) <= len(m.seen.broadcast.batches)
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
	case proposer == 0 && delivered && highest < next[ahead]:
		hint = fmt.Sprintf("; no process knows that L%d has begun: look at Highest of the registers and of "+
			"consensus, which must survive a restart", next[ahead])
	case proposer == 0:
		hint = fmt.Sprintf("; no process proposes in L%d: look at the sequencer, and at retransmission, "+
			"which forwards messages", next[ahead])
	case relaxed.roundless:
		hint = fmt.Sprintf("; a propose of %v hangs: look at consensus and retransmission", proposer)
	default:
		hint = fmt.Sprintf("; a propose of %v hangs or keeps aborting: look at the registers, consensus, "+
			"retransmission, and a sequencer that competes with it", proposer)
	}
	has := func(h *Host) bool { return h.up && m.keeps(h.id) && next[h.id] > next[ahead] }
	if delivered && !slices.ContainsFunc(m.world.hosts, has) {
		hint = fmt.Sprintf("; crashes took all deliveries of L%d%s", next[ahead], hint)
	}
	return hint
}
