package sim

import (
	"slices"

	"paxon/internal/scope"
)

// checked is Result.Checked. The properties of a part count only if that part has acted. Those of the
// seasons count together, if a judge has seen a fact.
func (m *Monitor) checked() string {
	var all []string
	add := func(applies bool, properties ...string) {
		if applies {
			all = append(all, properties...)
		}
	}
	seen, proposed := m.seen, false
	for _, c := range seen.consensus {
		proposed = proposed || len(c.rounds) > 0
	}
	add(len(seen.registers) > 0, WriteCommit, ReadCommit, ReadWriteCommit, ReadWriteAbort)
	add(len(seen.consensus) > 0, ConsensusAgreement)
	add(proposed, ConsensusValidity, ConsensusTermination, RoundOnce)
	if len(seen.broadcast.sent) > 0 || seen.broadcast.carries {
		all = append(all, TotalOrder, Validity, ClientOrder)
		all = slices.Concat(m.plan.trust.properties(all, []string{Termination, Agreement}))
	}
	add(seen.stable != nil, StableOrder)
	add(!seen.relaxed.leader, EventualLeadership)
	add(m.world.failsOver, FewHeartbeats, Quiet)
	add(m.edits != nil, OneSet, Steps, Free, InTheEnd)
	add(m.load != nil, Throughput)
	add(m.load != nil && !seen.relaxed.lavish, Economy)
	add(m.health != nil, HealthyQuorum)
	add(len(seen.judges) > 0, m.plan.judged...)
	return scope.IDs(all...)
}
